import { useState } from "react";
import { useCommand } from "../../../client/data.ts";
import { useCourse } from "../../../shared/course/course-context.ts";
import { CourseDateField } from "../../../shared/dates/course-date-field.tsx";
import { FormDialog } from "../../../shared/form-dialog.tsx";
import { Checkbox } from "../../../ui/forms/choices.tsx";
import { TextField } from "../../../ui/forms/fields.tsx";
import { formFor, type ValuesOf } from "../../../ui/forms/form-for.ts";
import { NumberField } from "../../../ui/forms/number-field.tsx";
import { text } from "../../../ui/text.ts";
import { toast } from "../../../ui/toast.tsx";
import type { GroupSet } from "./list-groups.tsx";

const form = formFor("courses.createGroupSet", ["name", "groupCount", "sizeMax", "signUp", "signUpUntil"]);

interface GroupSetDialogProps {
  readonly courseId: string;
  /** The set to edit; null for a new one. */
  readonly set: GroupSet | null;
  readonly onClose: () => void;
  readonly onSaved: (set: GroupSet) => void;
}

export function GroupSetDialog({ courseId, set: opened, onClose, onSaved }: GroupSetDialogProps) {
  const { timeZone } = useCourse();
  // With the version that people saw, the server refuses to overwrite newer changes.
  const [set] = useState(opened);
  const { run: create } = useCommand("courses.createGroupSet");
  const { run: update } = useCommand("courses.updateGroupSet");
  const [signUp, setSignUp] = useState(set?.signUp ?? false);

  async function save(values: ValuesOf<typeof form>, key: string) {
    const what = { signUpUntil: null, ...values };
    const saved =
      set === null
        ? await create({ courseId, ...what }, key)
        : await update({ groupSetId: set.groupSetId, version: set.version, ...what }, key);
    onSaved(saved);
    toast(text("groups.setSaved", { name: saved.name }));
  }

  return (
    <FormDialog
      form={form}
      title={set?.name ?? text("groups.createSet")}
      onClose={onClose}
      submitLabel={text(set === null ? "groups.createSet" : "save")}
      draft={`group-set:${set?.groupSetId ?? `new:${courseId}`}`}
      version={set?.version}
      onSubmit={save}
    >
      <TextField {...form.field("name")} label={text("name")} defaultValue={set?.name ?? ""} autoFocus />
      {set === null && (
        <NumberField
          {...form.field("groupCount")}
          label={text("groups.groupCount")}
          hint={text("groups.groupCountHint")}
          defaultValue="4"
        />
      )}
      <NumberField
        {...form.field("sizeMax")}
        label={text("groups.sizeMax")}
        hint={text("groups.sizeMaxHint")}
        defaultValue={set?.sizeMax == null ? "" : String(set.sizeMax)}
      />
      <Checkbox {...form.field("signUp")} isSelected={signUp} onChange={setSignUp}>
        {text("groups.signUp")}
      </Checkbox>
      {signUp && (
        <CourseDateField
          {...form.field("signUpUntil")}
          label={text("groups.signUpUntil")}
          hint={text("groups.signUpUntilHint", { zone: timeZone })}
          at={set?.signUpUntil ?? null}
          timeZone={timeZone}
        />
      )}
    </FormDialog>
  );
}
