/** A course's rules for the tutor, for its instructors. */
import { Link } from "@tanstack/react-router";
import { Loaded } from "../../../app/frame/loaded.tsx";
import type { ReadOutput } from "../../../client/contract.ts";
import { useCommand, useRead } from "../../../client/data.ts";
import { isOpen, useCourse } from "../../../shared/course/course-context.ts";
import { Button } from "../../../ui/button.tsx";
import { Badge } from "../../../ui/elements.tsx";
import { Form } from "../../../ui/forms/form.tsx";
import { formFor, type ValuesOf } from "../../../ui/forms/form-for.ts";
import { MoreOptions } from "../../../ui/forms/more-options.tsx";
import { Notice } from "../../../ui/notice.tsx";
import { text } from "../../../ui/text.ts";
import { toast } from "../../../ui/toast.tsx";
import { ChangeWorkMode } from "./set-work-mode.tsx";
import { Choice, StageSwitches, switchedStages } from "./stage-switches.tsx";
import "../teaching-messages.ts";
import "../teaching.css";

const form = formFor("tutor.updateCourseRules", ["enabled"], { stages: "list" });

export function CourseRules() {
  const course = useCourse();
  const { courseId } = course;
  const rules = useRead("tutor.getCourseRules", { courseId });
  const work = useRead("tutor.listWorkModes", { courseId });
  return (
    <fieldset className="bare stack" disabled={!isOpen(course)} aria-labelledby="rules">
      <h2 id="rules" tabIndex={-1}>
        {text("tutorRules.title")}
      </h2>
      <Loaded of={rules}>{(data) => <RulesForm key={data.version} rules={data} />}</Loaded>
      <h3>{text("workMode.list")}</h3>
      <p className="soft">{text("workMode.listHint")}</p>
      <Loaded of={work}>
        {({ items }) =>
          items.length > 0 && (
            <ul className="list">
              {items.map((item) => (
                <li key={item.workId}>
                  <div className="grow">
                    <Link to={item.path} className="item-title">
                      {item.title}
                    </Link>
                    <p>
                      <Badge tone={item.mode === "closed_book" ? "warm" : undefined}>
                        {text(`workMode.name.${item.mode}`)}
                      </Badge>
                    </p>
                  </div>
                  <ChangeWorkMode courseId={courseId} work={item} />
                </li>
              ))}
            </ul>
          )
        }
      </Loaded>
    </fieldset>
  );
}

function RulesForm({ rules }: { readonly rules: ReadOutput<"tutor.getCourseRules"> }) {
  const { courseId } = useCourse();
  const update = useCommand("tutor.updateCourseRules");
  async function save(fields: ValuesOf<typeof form>, key: string) {
    const stages = rules.choosesStages ? switchedStages(rules.stages, fields.stages) : [];
    await update.run({ courseId, version: rules.version, enabled: fields.enabled, stages }, key);
    toast(text("tutorRules.saved"));
  }
  return (
    <div className="card stack">
      {!rules.enabledInSchool && <Notice tone="warm" title={text("tutorRules.offInSchool")} />}
      <Form form={form} draft={`tutor-rules:${courseId}`} version={rules.version} onSubmit={save}>
        {({ isPending }) => (
          <>
            <Choice
              {...form.field("enabled")}
              isOn={rules.enabled}
              label={text("tutorRules.enabled")}
              hint={text("tutorRules.enabledHint")}
            />
            <MoreOptions label={text("tutorRules.howItAnswers")}>
              <StageSwitches
                {...form.field("stages")}
                stages={rules.stages}
                isLocked={!rules.choosesStages}
              />
            </MoreOptions>
            <div>
              <Button type="submit" look="primary" isPending={isPending}>
                {text("save")}
              </Button>
            </div>
          </>
        )}
      </Form>
    </div>
  );
}
