/** The school's rules for the tutor, for admins. */
import { Link } from "@tanstack/react-router";
import { Loaded } from "../../../app/frame/loaded.tsx";
import type { ReadOutput } from "../../../client/contract.ts";
import { useCommand, useRead } from "../../../client/data.ts";
import { Breadcrumbs } from "../../../ui/breadcrumbs.tsx";
import { Button } from "../../../ui/button.tsx";
import { PageHead } from "../../../ui/elements.tsx";
import { TextField } from "../../../ui/forms/fields.tsx";
import { Form } from "../../../ui/forms/form.tsx";
import { formFor, type ValuesOf } from "../../../ui/forms/form-for.ts";
import { text } from "../../../ui/text.ts";
import { toast } from "../../../ui/toast.tsx";
import { ExportTrainingSet } from "../training/export-training-set.tsx";
import { Choice, StageSwitches, switchedStages } from "./stage-switches.tsx";

const form = formFor(
  "tutor.updateSchoolRules",
  ["enabled", "showsNames", "coursesChooseStages", "supportContact"],
  { stages: "list" },
);

export function SchoolRulesPage() {
  const rules = useRead("tutor.getSchoolRules", {});
  return (
    <>
      <PageHead
        title={text("tutorRules.title")}
        path={
          <Breadcrumbs>
            <Link to="/school">{text("nav.school")}</Link>
          </Breadcrumbs>
        }
      />
      <Loaded of={rules}>
        {(data) => (
          <div className="stack">
            <RulesForm key={data.version} rules={data} />
            <ExportTrainingSet />
          </div>
        )}
      </Loaded>
    </>
  );
}

function RulesForm({ rules }: { readonly rules: ReadOutput<"tutor.getSchoolRules"> }) {
  const update = useCommand("tutor.updateSchoolRules");
  async function save(fields: ValuesOf<typeof form>, key: string) {
    const changes = {
      ...fields,
      version: rules.version,
      stages: switchedStages(rules.stages, fields.stages),
    };
    await update.run(changes, key);
    toast(text("tutorRules.saved"));
  }
  const choice = (name: "enabled" | "showsNames" | "coursesChooseStages") => (
    <Choice
      {...form.field(name)}
      isOn={rules[name]}
      label={text(`tutorRules.school.${name}`)}
      hint={text(`tutorRules.schoolHint.${name}`)}
    />
  );
  return (
    <section className="card stack" aria-labelledby="rules">
      <h2 id="rules">{text("tutorRules.allCourses")}</h2>
      <Form form={form} draft="tutor-rules" version={rules.version} onSubmit={save}>
        {({ isPending }) => (
          <>
            {choice("enabled")}
            {choice("showsNames")}
            {choice("coursesChooseStages")}
            <TextField
              {...form.field("supportContact")}
              label={text("tutorRules.support")}
              hint={text("tutorRules.supportHint")}
              defaultValue={rules.supportContact}
            />
            <StageSwitches {...form.field("stages")} stages={rules.stages} />
            <div>
              <Button type="submit" look="primary" isPending={isPending}>
                {text("save")}
              </Button>
            </div>
          </>
        )}
      </Form>
    </section>
  );
}
