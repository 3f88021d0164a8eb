/** Extensions of an assignment: extra time or attempts for one student or group. */
import { useState } from "react";
import { Paged } from "../../../app/frame/loaded.tsx";
import type { Assignment, Extension } from "../../../client/contract.ts";
import { useCommand, usePages } from "../../../client/data.ts";
import { CourseDateField } from "../../../shared/dates/course-date-field.tsx";
import { dateTimeIn } from "../../../shared/dates/course-dates.ts";
import { Button, IconButton } from "../../../ui/button.tsx";
import { Dialog } from "../../../ui/dialog.tsx";
import { Select } from "../../../ui/forms/choices.tsx";
import { DialogActions } from "../../../ui/forms/dialog-actions.tsx";
import { TextField } from "../../../ui/forms/fields.tsx";
import { Form } from "../../../ui/forms/form.tsx";
import { formFor } from "../../../ui/forms/form-for.ts";
import { NumberField } from "../../../ui/forms/number-field.tsx";
import { ErrorNotice } from "../../../ui/notice.tsx";
import { text } from "../../../ui/text.ts";
import { toast } from "../../../ui/toast.tsx";

const form = formFor("assignments.grantExtension", ["dueAt", "untilAt", "extraAttempts", "reason"]);

export interface ExtensionsDialogProps {
  readonly assignment: Assignment;
  readonly onClose: () => void;
}

export function ExtensionsDialog({ assignment, onClose }: ExtensionsDialogProps) {
  const { assignmentId } = assignment;
  const list = usePages("assignments.listExtensions", { assignmentId });
  const [edited, setEdited] = useState<Extension | "new" | null>(null);
  return (
    <Dialog title={text("extensions.title")} isOpen onClose={onClose}>
      {edited !== null ? (
        <ExtensionForm
          assignment={assignment}
          extension={edited === "new" ? null : edited}
          onDone={() => setEdited(null)}
        />
      ) : (
        <div className="stack">
          <Paged of={list}>
            {(extensions) =>
              extensions.length === 0 ? (
                <p className="soft">{text("extensions.none")}</p>
              ) : (
                <ul className="list">
                  {extensions.map((extension) => (
                    <ExtensionRow
                      key={extension.extensionId}
                      extension={extension}
                      timeZone={assignment.timeZone}
                      onEdit={() => setEdited(extension)}
                    />
                  ))}
                </ul>
              )
            }
          </Paged>
          <div className="dialog-actions">
            <Button onPress={onClose}>{text("close")}</Button>
            <Button look="primary" onPress={() => setEdited("new")}>
              {text("extensions.add")}
            </Button>
          </div>
        </div>
      )}
    </Dialog>
  );
}

interface ExtensionRowProps {
  readonly extension: Extension;
  readonly timeZone: string;
  readonly onEdit: () => void;
}

function ExtensionRow({ extension, timeZone, onEdit }: ExtensionRowProps) {
  const revoke = useCommand("assignments.revokeExtension");
  const { extensionId, version, name, dueAt, untilAt, extraAttempts, reason } = extension;
  const facts = [
    dueAt !== null && `${text("extensions.due")} ${dateTimeIn(dueAt, timeZone)}`,
    untilAt !== null && `${text("extensions.until")} ${dateTimeIn(untilAt, timeZone)}`,
    extraAttempts > 0 && text("extensions.more", { count: extraAttempts }),
  ].filter((fact) => fact !== false);
  return (
    <li>
      <div className="grow">
        <p className="item-title">{name}</p>
        <p className="faint">{facts.length === 0 ? text("extensions.overtaken") : facts.join(" · ")}</p>
        {reason !== "" && <p className="soft">{reason}</p>}
        <ErrorNotice error={revoke.error} />
      </div>
      <Button aria-label={text("extensions.edit", { name })} onPress={onEdit}>
        {text("edit")}
      </Button>
      <IconButton
        icon="close"
        label={text("extensions.revoke", { name })}
        onPress={() =>
          void revoke.run({ extensionId, version }).then(
            () => toast(text("extensions.revoked", { name })),
            () => undefined,
          )
        }
      />
    </li>
  );
}

interface ExtensionFormProps {
  readonly assignment: Assignment;
  readonly extension: Extension | null;
  readonly onDone: () => void;
}

function ExtensionForm({ assignment, extension, onDone }: ExtensionFormProps) {
  const owners = useOwners(assignment, extension);
  const [chosen, setChosen] = useState("");
  const ownerId = chosen === "" ? (owners[0]?.value ?? "") : chosen;
  const { assignmentId, groupSetId, timeZone } = assignment;
  const dueAt = extension === null ? assignment.dueAt : extension.dueAt;
  const untilAt = extension?.untilAt ?? null;
  const owner = groupSetId === null ? { studentId: ownerId } : { groupId: ownerId };

  return (
    <Form
      form={form}
      draft={`extension:${assignmentId}:${extension?.extensionId ?? "new"}`}
      version={extension?.version}
      given={{ assignmentId, ...owner, version: extension?.version ?? 0 }}
      onDone={({ name }) => {
        toast(text("extensions.saved", { name }));
        onDone();
      }}
    >
      {({ isPending }) => (
        <>
          <Select label={text("extensions.who")} value={ownerId} onChange={setChosen} options={owners} />
          <CourseDateField
            {...form.field("dueAt")}
            label={text("extensions.due")}
            hint={text("extensions.dueHint", { zone: timeZone })}
            at={dueAt}
            timeZone={timeZone}
          />
          <CourseDateField
            {...form.field("untilAt")}
            label={text("extensions.until")}
            at={untilAt}
            timeZone={timeZone}
          />
          <NumberField
            {...form.field("extraAttempts")}
            label={text("extensions.attempts")}
            defaultValue={String(extension?.extraAttempts ?? 0)}
          />
          <TextField
            {...form.field("reason")}
            label={text("reason")}
            hint={text("onlyInstructors")}
            rows={2}
            defaultValue={extension?.reason ?? ""}
          />
          <DialogActions isPending={isPending} isDisabled={ownerId === ""} onCancel={onDone}>
            {text("extensions.save")}
          </DialogActions>
        </>
      )}
    </Form>
  );
}

/** For an existing extension, only its owner; otherwise every student, or every group if groups submit. */
function useOwners({ courseId, groupSetId }: Assignment, extension: Extension | null) {
  const isNew = extension === null;
  const students = usePages(
    "courses.listEnrollments",
    { courseId, order: "name" },
    { enabled: isNew && groupSetId === null },
  );
  const groups = usePages(
    "courses.listGroups",
    { groupSetId: groupSetId ?? "" },
    { enabled: isNew && groupSetId !== null },
  );
  if (extension !== null)
    return [{ value: extension.studentId ?? extension.groupId ?? "", label: extension.name }];
  if (groupSetId !== null)
    return (groups.data?.pages ?? [])
      .flatMap(({ items }) => items)
      .map(({ groupId, name }) => ({ value: groupId, label: name }));
  return (students.data?.pages ?? [])
    .flatMap(({ items }) => items)
    .filter(({ role, endedAt }) => role === "student" && endedAt === null)
    .map(({ personId, name }) => ({ value: personId, label: name }));
}
