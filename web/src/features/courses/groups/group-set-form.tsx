import { useState } from "react";
import { numberIn } from "../../../../../src/base/typed-number.ts";
import { useCommand } from "../../../client/data.ts";
import { useCourse } from "../../../shared/course/course-context.ts";
import { CourseDateField } from "../../../shared/dates/course-date-field.tsx";
import { instantOf } from "../../../shared/dates/course-time.ts";
import { Checkbox } from "../../../ui/forms/choices.tsx";
import { DialogActions } from "../../../ui/forms/dialog-actions.tsx";
import { TextField } from "../../../ui/forms/fields.tsx";
import { Form } from "../../../ui/forms/form.tsx";
import { NumberField } from "../../../ui/forms/number-field.tsx";
import { text } from "../../../ui/text.ts";
import { toast } from "../../../ui/toast.tsx";
import type { GroupSet } from "./list-groups.tsx";

interface GroupSetFormProps {
  readonly courseId: string;
  /** The set to edit; null for a new one. */
  readonly set: GroupSet | null;
  readonly onClose: () => void;
  readonly onSaved: (set: GroupSet) => void;
}

export function GroupSetForm({ courseId, set: opened, onClose, onSaved }: GroupSetFormProps) {
  const { timeZone } = useCourse();
  // With the version that people saw, the server refuses to overwrite newer changes.
  const [set] = useState(opened);
  const { run: create } = useCommand("courses.createGroupSet");
  const { run: update } = useCommand("courses.updateGroupSet");
  const [signUp, setSignUp] = useState(set?.signUp ?? false);

  async function save(fields: Readonly<Record<string, string>>, key: string) {
    const size = fields.sizeMax ?? "";
    const what = {
      name: fields.name ?? "",
      sizeMax: size === "" ? null : numberIn(size),
      signUp,
      signUpUntil: signUp ? instantOf(fields.signUpUntil ?? "", timeZone, opened?.signUpUntil) : null,
    };
    const saved =
      set === null
        ? await create({ courseId, ...what, groupCount: numberIn(fields.groupCount ?? "0") }, key)
        : await update({ groupSetId: set.groupSetId, version: set.version, ...what }, key);
    onSaved(saved);
    onClose();
    toast(text("groups.setSaved", { name: saved.name }));
  }

  return (
    <Form draft={`group-set:${set?.groupSetId ?? `new:${courseId}`}`} version={set?.version} onSubmit={save}>
      {({ isPending }) => (
        <>
          <TextField
            label={text("name")}
            name="name"
            defaultValue={set?.name ?? ""}
            maxLength={80}
            isRequired
            autoFocus
          />
          {set === null && (
            <NumberField
              label={text("groups.groupCount")}
              hint={text("groups.groupCountHint")}
              name="groupCount"
              defaultValue="4"
              min={0}
              max={200}
              step={1}
              isRequired
            />
          )}
          <NumberField
            label={text("groups.sizeMax")}
            hint={text("groups.sizeMaxHint")}
            name="sizeMax"
            defaultValue={set?.sizeMax == null ? "" : String(set.sizeMax)}
            min={1}
            max={150}
            step={1}
          />
          <Checkbox isSelected={signUp} onChange={setSignUp}>
            {text("groups.signUp")}
          </Checkbox>
          {signUp && (
            <CourseDateField
              label={text("groups.signUpUntil")}
              hint={text("groups.signUpUntilHint", { zone: timeZone })}
              name="signUpUntil"
              at={set?.signUpUntil ?? null}
              timeZone={timeZone}
            />
          )}
          <DialogActions isPending={isPending} onCancel={onClose}>
            {text(set === null ? "groups.createSet" : "save")}
          </DialogActions>
        </>
      )}
    </Form>
  );
}
