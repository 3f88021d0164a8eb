/**
 * Saves an assignment with its rubric and files. It's published last, so students never see half of it. If a step
 * fails, saving again continues from there. It never overwrites someone else's changes without a warning.
 */
import { useRef, useState } from "react";
import { CallError, read } from "../../client.ts";
import type { Assignment, DatesPreview, ReadOutput } from "../../contract.ts";
import { useCommand } from "../../data.ts";
import { type CriterionDraft, draftsOf, inputOf } from "../../shared/grading/rubric-draft.ts";
import { changedFields, contestedFields } from "../../ui/forms/changed-fields.ts";
import { countDraftsOf } from "../drafts/count-drafts.ts";
import type { settingsSaid } from "./settings-fields.tsx";

type Settings = ReturnType<typeof settingsSaid>;
export type FoundRubric = ReadOutput<"assignments.getRubric">;

export interface Conflict {
  readonly newest: Assignment;
  /** The settings that both have changed. */
  readonly contested: readonly (keyof Settings)[];
}

export interface Edited {
  readonly settings: Settings;
  readonly published: boolean;
  readonly criteria: readonly CriterionDraft[];
  /** Does what had to wait until the assignment existed, such as attaching files. */
  readonly beforePublishing: (assignmentId: string) => Promise<void>;
}

/** The rubric that the editor starts with: a proposed change, or else the current one. */
export function startingCriteria(found: FoundRubric | undefined): CriterionDraft[] {
  return draftsOf(found?.proposal ?? found?.rubric ?? { criteria: [] });
}

export function useSaveAssignment(courseId: string, opened?: Assignment, rubric?: FoundRubric) {
  const create = useCommand("assignments.createAssignment");
  const update = useCommand("assignments.updateAssignment");
  const setRubric = useCommand("assignments.setRubric");
  // What the school had when the form began, or has from an earlier step. New data from the server never changes it.
  const base = useRef(opened);
  const seenVersion = useRef(opened?.version ?? 1);
  const savedRubric = useRef({
    version: rubric?.version ?? 0,
    summary: JSON.stringify(inputOf(startingCriteria(rubric))),
    needsReview: false,
  });
  const [conflict, setConflict] = useState<Conflict | null>(null);
  const [hiding, setHiding] = useState<{ groupSetId: string | null; count: number } | null>(null);
  const [preview, setPreview] = useState<(Pick<Settings, "dueAt" | "untilAt"> & DatesPreview) | null>(null);

  /** Shows what the change would do to students. Saving the same a second time confirms it. */
  async function warns(before: Assignment, { dueAt, untilAt, groupSetId }: Settings): Promise<boolean> {
    const { assignmentId } = before;
    if (groupSetId !== before.groupSetId && groupSetId !== hiding?.groupSetId) {
      const count = await countDraftsOf(assignmentId);
      if (count > 0) {
        setHiding({ groupSetId, count });
        return true;
      }
    }
    const isKnown = [before, preview].some((each) => each?.dueAt === dueAt && each.untilAt === untilAt);
    if (isKnown) return false;
    const dates = { ...(dueAt === null ? {} : { dueAt }), ...(untilAt === null ? {} : { untilAt }) };
    const moved = await read("assignments.previewDates", { assignmentId, ...dates });
    const isAnyoneAffected = moved.becomeLate.count + moved.becomeOnTime.count > 0;
    if (isAnyoneAffected) setPreview({ ...moved, dueAt, untilAt });
    return isAnyoneAffected;
  }

  async function saveRubric(assignmentId: string, drafts: readonly CriterionDraft[]): Promise<void> {
    const criteria = inputOf(drafts);
    const summary = JSON.stringify(criteria);
    if (summary === savedRubric.current.summary) return;
    const { version } = savedRubric.current;
    const saved = await setRubric.run({ assignmentId, version, criteria, takesPoints: criteria.length > 0 });
    savedRubric.current = { version: saved.version, summary, needsReview: saved.state !== "current" };
  }

  /** Returns false if someone else has changed the same settings. */
  async function saveSettings(
    before: Assignment,
    { settings, published, criteria }: Edited,
  ): Promise<boolean> {
    const { assignmentId } = before;
    const begun = { ...before, published: before.state === "published" };
    // A rubric sets the points itself, once it applies.
    const keepsPoints = criteria.length > 0 || savedRubric.current.needsReview;
    const pointsMax = keepsPoints ? before.pointsMax : settings.pointsMax;
    const changes = changedFields({ ...settings, pointsMax }, begun);
    const input = { assignmentId, ...changes, ...changedFields({ published }, begun) };
    if (Object.keys(input).length === 1) return true;
    try {
      await update.run({ ...input, version: seenVersion.current });
    } catch (error) {
      if (!(error instanceof CallError) || error.code !== "stale_version") throw error;
      const newest = await read("assignments.getAssignment", { assignmentId });
      const contested = contestedFields(changes, begun, newest);
      if (contested.length > 0) {
        setConflict({ newest, contested });
        return false;
      }
      await update.run({ ...input, version: newest.version });
    }
    return true;
  }

  /** Returns null if people must decide something first. `needsReview` means that the rubric would change grades. */
  async function save(edited: Edited) {
    if (base.current !== undefined && (await warns(base.current, edited.settings))) return null;
    base.current ??= await create.run({ courseId, ...edited.settings });
    const { assignmentId } = base.current;
    await saveRubric(assignmentId, edited.criteria);
    await edited.beforePublishing(assignmentId);
    if (!(await saveSettings(base.current, edited))) return null;
    return { assignmentId, needsReview: savedRubric.current.needsReview };
  }

  function keepMine({ newest }: Conflict) {
    seenVersion.current = newest.version;
    setConflict(null);
  }

  return { save, conflict, keepMine, hiding, preview };
}
