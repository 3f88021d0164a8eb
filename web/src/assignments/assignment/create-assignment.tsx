/** The dialog that creates or edits an assignment. It never overwrites someone else's changes without a warning. */
import { useState } from "react";
import { CallError, read } from "../../client.ts";
import type { Assignment, DatesPreview } from "../../contract.ts";
import { useCommand, useRead } from "../../data.ts";
import { forgetDraft } from "../../drafts.ts";
import { Button } from "../../ui/button.tsx";
import { Dialog } from "../../ui/dialog.tsx";
import { changedFields, contestedFields } from "../../ui/forms/changed-fields.ts";
import { Checkbox } from "../../ui/forms/choices.tsx";
import { ConflictNotice } from "../../ui/forms/conflict-notice.tsx";
import { TextField } from "../../ui/forms/fields.tsx";
import { Form, notSent } from "../../ui/forms/form.tsx";
import { NumberField } from "../../ui/forms/number-field.tsx";
import { Notice } from "../../ui/notice.tsx";
import { locale, useText } from "../../ui/text.ts";
import { toast } from "../../ui/toast.tsx";
import { countDraftsOf } from "../drafts/count-drafts.ts";
import { SettingsFields, settingLabels, settingsSaid } from "./settings-fields.tsx";
import "../messages.ts";

export interface AssignmentDialogProps {
  readonly courseId: string;
  /** The assignment to edit; absent for a new one. */
  readonly assignment?: Assignment;
  readonly onClose: () => void;
}

export function AssignmentDialog({ courseId, assignment: opened, onClose }: AssignmentDialogProps) {
  const text = useText();
  const course = useRead("courses.getCourse", { courseId });
  // What the fields began with. New data from the server never changes it.
  const [assignment, setAssignment] = useState(opened);
  const timeZone = assignment?.timeZone ?? course.data?.timeZone;
  const [preview, setPreview] = useState<Preview | null>(null);
  const create = useCommand("assignments.createAssignment");
  const update = useCommand("assignments.updateAssignment");
  const [seenVersion, setSeenVersion] = useState(assignment?.version ?? 0);
  const [theirs, setTheirs] = useState<Theirs | null>(null);
  const gradedCount = (assignment?.counts?.handedIn ?? 0) - (assignment?.counts?.toGrade ?? 0);
  const [hiding, setHiding] = useState<{ groupSetId: string | null; count: number } | null>(null);
  const draft = `assignment:${assignment?.assignmentId ?? `new:${courseId}`}`;

  if (timeZone === undefined) return null;

  async function save(fields: Readonly<Record<string, string>>, key: string, timeZone: string) {
    const said = settingsSaid(fields, timeZone, assignment);
    if (assignment === undefined) {
      await create.run({ courseId, ...said }, key);
      toast(text("assignments.created", { title: said.title }));
    } else {
      // Saving the same a second time confirms the warnings.
      const { assignmentId } = assignment;
      const { dueAt, untilAt, groupSetId } = said;
      if (groupSetId !== assignment.groupSetId && groupSetId !== hiding?.groupSetId) {
        const count = await countDraftsOf(assignmentId);
        if (count > 0) {
          setHiding({ groupSetId, count });
          return notSent;
        }
      }
      const hasMoved = dueAt !== assignment.dueAt || untilAt !== assignment.untilAt;
      const isAgreed = preview?.dueAt === dueAt && preview.untilAt === untilAt;
      if (hasMoved && !isAgreed) {
        const dates = {
          ...(dueAt === null ? {} : { dueAt }),
          ...(untilAt === null ? {} : { untilAt }),
        };
        const moved = await read("assignments.previewDates", { assignmentId, ...dates });
        if (moved.becomeLate.count + moved.becomeOnTime.count > 0) {
          setPreview({ dueAt, untilAt, moved });
          return notSent;
        }
      }
      const begun = { ...assignment, published: assignment.state === "published" };
      const changes = changedFields(said, begun);
      try {
        await update.run({ assignmentId, version: seenVersion, ...changes }, key);
      } catch (error) {
        if (!(error instanceof CallError) || error.code !== "stale_version") throw error;
        const newest = await read("assignments.getAssignment", { assignmentId });
        const now = { ...newest, published: newest.state === "published" };
        const contested = contestedFields(changes, begun, now);
        if (contested.length > 0) {
          setTheirs({ newest, contested });
          return notSent;
        }
        await update.run({ assignmentId, version: newest.version, ...changes });
      }
      toast(text("assignments.saved", { title: said.title }));
    }
    onClose();
    return undefined;
  }

  function keepMine({ newest }: Theirs) {
    setSeenVersion(newest.version);
    setTheirs(null);
  }

  function takeTheirs({ newest }: Theirs) {
    forgetDraft(draft);
    setAssignment(newest);
    setPreview(null);
    keepMine({ newest, contested: [] });
  }

  return (
    <Dialog
      title={text(assignment === undefined ? "assignments.create" : "assignments.editTitle")}
      isOpen
      onClose={onClose}
    >
      {theirs !== null && (
        <ConflictNotice
          title={text("assignments.conflict")}
          onKeepMine={() => keepMine(theirs)}
          onUseTheirs={() => takeTheirs(theirs)}
        >
          <p>
            {text("assignments.contested", {
              fields: new Intl.ListFormat(locale).format(
                theirs.contested.map((name) => text(settingLabels[name])),
              ),
            })}
          </p>
        </ConflictNotice>
      )}
      <Form
        key={assignment?.version}
        draft={draft}
        version={assignment?.version}
        onSubmit={(fields, key) => save(fields, key, timeZone)}
      >
        {({ isPending }) => (
          <>
            <TextField label={text("title")} name="title" defaultValue={assignment?.title ?? ""} isRequired />
            <TextField
              label={text("assignments.instructions")}
              hint={text("supportsMarkdown")}
              name="instructions"
              defaultValue={assignment?.instructions ?? ""}
              rows={6}
            />
            <NumberField
              label={text("assignments.points")}
              {...(gradedCount > 0 && { hint: text("assignments.pointsKept", { count: gradedCount }) })}
              name="pointsMax"
              min={0}
              step={0.01}
              defaultValue={String(assignment?.pointsMax ?? 100)}
              isRequired
            />
            <SettingsFields courseId={courseId} timeZone={timeZone} assignment={assignment} />
            <Checkbox name="published" defaultSelected={assignment?.state === "published"}>
              {text("assignments.published")}
            </Checkbox>
            {hiding !== null && (
              <Notice tone="warm">{text("assignments.hidesDrafts", { count: hiding.count })}</Notice>
            )}
            {preview !== null && <Moved moved={preview.moved} />}
            <div className="dialog-actions">
              <Button onPress={onClose}>{text("cancel")}</Button>
              <Button type="submit" look="primary" isPending={isPending} isDisabled={theirs !== null}>
                {text(preview === null ? "save" : "assignments.previewGo")}
              </Button>
            </div>
          </>
        )}
      </Form>
    </Dialog>
  );
}

interface Theirs {
  readonly newest: Assignment;
  /** The settings that both have changed. */
  readonly contested: readonly (keyof typeof settingLabels)[];
}

interface Preview {
  readonly dueAt: number | null;
  readonly untilAt: number | null;
  readonly moved: DatesPreview;
}

/** Students whose work becomes late or on time with the new dates. */
function Moved({ moved }: { readonly moved: DatesPreview }) {
  const text = useText();
  const lineOf = (
    key: "assignments.previewLate" | "assignments.previewOnTime",
    part: DatesPreview["becomeLate"],
  ) =>
    part.count > 0 && (
      <p>
        {text(key, {
          count: part.count,
          names: new Intl.ListFormat(locale).format(part.people.map(({ name }) => name)),
        })}
      </p>
    );
  return (
    <Notice tone="warm" title={text("assignments.previewTitle")}>
      {lineOf("assignments.previewLate", moved.becomeLate)}
      {lineOf("assignments.previewOnTime", moved.becomeOnTime)}
    </Notice>
  );
}
