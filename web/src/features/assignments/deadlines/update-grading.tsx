/** Who grades an assignment, and how long students can request a regrade. */
import { useState } from "react";
import { Loaded } from "../../../app/frame/loaded.tsx";
import type { ReadOutput } from "../../../client/contract.ts";
import { useCommand, useRead } from "../../../client/data.ts";
import { useStaff } from "../../../shared/course/use-staff.ts";
import { Dialog } from "../../../ui/dialog.tsx";
import { Checkbox, Select } from "../../../ui/forms/choices.tsx";
import { DialogActions } from "../../../ui/forms/dialog-actions.tsx";
import { Form } from "../../../ui/forms/form.tsx";
import { formFor, type ValuesOf } from "../../../ui/forms/form-for.ts";
import { NumberField } from "../../../ui/forms/number-field.tsx";
import { text } from "../../../ui/text.ts";
import { toast } from "../../../ui/toast.tsx";
import "../../../shared/grading/grading-messages.ts";
import "../assignments.css";

const form = formFor("assignments.updateGrading", [
  "firstGraders",
  "secondGraders",
  "workflow",
  "regradeRequestDays",
]);

const places = ["first", "second"] as const;
type Grading = ReadOutput<"assignments.getGrading">;

export interface GradingDialogProps {
  readonly courseId: string;
  readonly assignmentId: string;
  readonly onClose: () => void;
}

export function GradingDialog({ courseId, assignmentId, onClose }: GradingDialogProps) {
  const grading = useRead("assignments.getGrading", { assignmentId });
  return (
    <Dialog title={text("grading.settings")} isOpen onClose={onClose}>
      <Loaded of={grading}>
        {(found) => <GradingForm key={found.version} courseId={courseId} grading={found} onClose={onClose} />}
      </Loaded>
    </Dialog>
  );
}

interface GradingFormProps {
  readonly courseId: string;
  readonly grading: Grading;
  readonly onClose: () => void;
}

function GradingForm({ courseId, grading, onClose }: GradingFormProps) {
  const update = useCommand("assignments.updateGrading");
  const staff = useStaff(courseId);
  const { assignmentId, version } = grading;
  const [workflow, setWorkflow] = useState(grading.workflow);
  const [takesRegradeRequests, setTakes] = useState(grading.regradeRequestDays !== null);
  const named = { first: grading.firstGraders, second: grading.secondGraders };

  async function save({ regradeRequestDays = null, ...values }: ValuesOf<typeof form>, key: string) {
    await update.run({ assignmentId, version, regradeRequestDays, ...values }, key);
    toast(text("grading.settingsSaved"));
    onClose();
  }

  return (
    <Form form={form} draft={`grading:${assignmentId}`} version={version} onSubmit={save}>
      {({ isPending }) => (
        <>
          <Select
            {...form.choice("workflow", (value) => text(`grading.scheme.${value}`))}
            label={text("grading.scheme")}
            value={workflow}
            onChange={setWorkflow}
          />
          {workflow !== "single" &&
            places.map((place) => (
              <fieldset key={place} className="setting-section">
                <legend>{text(`grading.graders.${place}`)}</legend>
                <p className="faint">{text("grading.gradersHint")}</p>
                {staff.map(({ personId, name }) => (
                  <Checkbox
                    key={personId}
                    {...form.field(`${place}Graders`)}
                    value={personId}
                    defaultSelected={named[place].some((each) => each.personId === personId)}
                  >
                    {name}
                  </Checkbox>
                ))}
              </fieldset>
            ))}
          <Checkbox isSelected={takesRegradeRequests} onChange={setTakes}>
            {text("grading.takesRegradeRequests")}
          </Checkbox>
          {takesRegradeRequests && (
            <NumberField
              {...form.field("regradeRequestDays")}
              label={text("grading.regradeRequestDays")}
              hint={text("grading.regradeRequestDaysHint")}
              defaultValue={String(grading.regradeRequestDays ?? 14)}
              isRequired
            />
          )}
          <DialogActions isPending={isPending} onCancel={onClose} />
        </>
      )}
    </Form>
  );
}
