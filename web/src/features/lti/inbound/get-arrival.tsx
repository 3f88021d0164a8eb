/** After a launch from another LMS: on to the activity, or first to connecting the course or selecting activities. */
import { Link, Navigate, useParams } from "@tanstack/react-router";
import { useState } from "react";
import { Loaded, Paged } from "../../../app/frame/loaded.tsx";
import type { ReadOutput } from "../../../client/contract.ts";
import { useCommand, usePages, useRead } from "../../../client/data.ts";
import { Button } from "../../../ui/button.tsx";
import { PageHead } from "../../../ui/elements.tsx";
import { Checkbox, Select } from "../../../ui/forms/choices.tsx";
import { TextField } from "../../../ui/forms/fields.tsx";
import { Form } from "../../../ui/forms/form.tsx";
import { formFor, type ValuesOf } from "../../../ui/forms/form-for.ts";
import { ErrorNotice } from "../../../ui/notice.tsx";
import { labelOf, text } from "../../../ui/text.ts";
import "../messages.ts";

const form = formFor("courses.createCourse", ["code", "term"]);

interface StepProps {
  readonly launchId: string;
  readonly arrival: ReadOutput<"lti.getArrival">;
}

export function ArrivalPage() {
  const { launchId = "" } = useParams({ strict: false });
  const found = useRead("lti.getArrival", { launchId });
  return <Loaded of={found}>{(arrival) => <Step launchId={launchId} arrival={arrival} />}</Loaded>;
}

function Step(props: StepProps) {
  const { next, path, platformName: platform } = props.arrival;
  if (next === "open") return <Navigate to={path ?? "/"} replace />;
  if (next === "connect") return <Connect {...props} />;
  if (next === "select") return <SelectActivities {...props} />;
  return (
    <>
      <PageHead
        title={text(`lti.arrival.${next}`)}
        lead={<p className="soft">{text(`lti.arrival.${next}Hint`, { platform })}</p>}
      />
      {path !== null && (
        <Link to={path} className="button">
          {text("lti.arrival.toCourse")}
        </Link>
      )}
    </>
  );
}

const newCourse = "new";

function Connect({ launchId, arrival }: StepProps) {
  const courses = usePages("courses.listCourses", { limit: 100 });
  const create = useCommand("courses.createCourse");
  const connect = useCommand("lti.connectCourse");
  const [chosen, setChosen] = useState(newCourse);
  const { contextTitle: title, platformName: platform } = arrival;

  async function submit({ code, term }: ValuesOf<typeof form>, key: string) {
    const courseId = chosen === newCourse ? (await create.run({ code, term, title }, key)).courseId : chosen;
    // If connecting fails, trying again must not create another course.
    setChosen(courseId);
    await connect.run({ launchId, courseId }, key);
  }

  return (
    <>
      <PageHead
        title={text("lti.arrival.connectTitle", { title })}
        lead={<p className="soft prose">{text("lti.arrival.connectLead", { platform })}</p>}
      />
      <div className="prose">
        <Paged of={courses}>
          {(items) => (
            <Form draft={null} form={form} onSubmit={submit}>
              {({ isPending }) => (
                <>
                  <Select
                    label={text("lti.arrival.course")}
                    options={[
                      { value: newCourse, label: text("lti.arrival.newCourse") },
                      ...items
                        .filter(({ mayManage, state }) => mayManage && state !== "archived")
                        .map((course) => ({
                          value: course.courseId,
                          label: `${course.title} (${course.term})`,
                        })),
                    ]}
                    value={chosen}
                    onChange={setChosen}
                  />
                  {chosen === newCourse && (
                    <>
                      <TextField
                        {...form.field("code")}
                        label={text("lti.arrival.code")}
                        defaultValue={arrival.contextLabel}
                      />
                      <TextField {...form.field("term")} label={text("lti.arrival.term")} />
                    </>
                  )}
                  <div>
                    <Button type="submit" look="primary" isPending={isPending}>
                      {text("lti.arrival.connect")}
                    </Button>
                  </div>
                </>
              )}
            </Form>
          )}
        </Paged>
      </div>
    </>
  );
}

function SelectActivities({ launchId, arrival }: StepProps) {
  const { run, isPending, error } = useCommand("lti.selectActivities");
  const [chosen, setChosen] = useState<readonly string[]>([]);
  const { activities, acceptsMany, contextTitle: title, platformName: platform } = arrival;

  function toggle(id: string, isOn: boolean) {
    const others = acceptsMany ? chosen.filter((each) => each !== id) : [];
    setChosen(isOn ? [...others, id] : others);
  }

  function send(activityIds: readonly string[]) {
    run({ launchId, activityIds: [...activityIds] }).then(
      ({ path }) => path !== null && location.replace(path),
      () => undefined,
    );
  }

  return (
    <>
      <PageHead
        title={text("lti.arrival.selectTitle", { platform })}
        lead={<p className="soft prose">{text("lti.arrival.selectLead", { title })}</p>}
      />
      <div className="stack">
        <ul className="list">
          {activities.map(({ activityId, kind, title: name, pointsMax }) => (
            <li key={activityId}>
              <div className="grow">
                <Checkbox
                  isSelected={chosen.includes(activityId)}
                  onChange={(isOn) => toggle(activityId, isOn)}
                >
                  {name}
                </Checkbox>
              </div>
              <span className="faint">
                {labelOf(`kind.${kind}`)}
                {pointsMax !== null && ` · ${text("lti.links.points", { count: pointsMax })}`}
              </span>
            </li>
          ))}
        </ul>
        <ErrorNotice error={error} />
        <div className="row">
          <Button
            look="primary"
            isDisabled={chosen.length === 0}
            isPending={isPending}
            onPress={() => send(chosen)}
          >
            {text("lti.arrival.add", { platform })}
          </Button>
          <Button onPress={() => send([])}>{text("cancel")}</Button>
        </div>
      </div>
    </>
  );
}
