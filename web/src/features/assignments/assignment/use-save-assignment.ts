/**
 * Saves and publishes an assignment in one request, so that leaving the page can't undo half of it. It never overwrites
 * someone else's changes without a warning.
 */
import { useRef, useState } from "react";
import { CallError, read } from "../../../client/client.ts";
import type { Assignment, ReadOutput } from "../../../client/contract.ts";
import { useCommand } from "../../../client/data.ts";
import { type CriterionDraft, draftsOf, inputOf } from "../../../shared/grading/rubric-draft.ts";
import { changedFields, contestedFields } from "../../../ui/forms/changed-fields.ts";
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
  /** Whether grades keep their percentage if the points have changed. */
  readonly scalesGrades: boolean;
  /** For a new assignment: its module, or an empty text for the contents outside all modules. */
  readonly moduleId: string | undefined;
  /** For a new assignment: its files. */
  readonly attachmentIds: string[];
}

/** The rubric that the editor starts with: a proposed change, or else the current one. */
export function startingCriteria(found: FoundRubric | undefined): CriterionDraft[] {
  return draftsOf(found?.proposal ?? found?.rubric ?? { criteria: [] });
}

/** The points that this same rubric leaves to tests. */
export function testPointsOf(found: FoundRubric | undefined): number {
  return (found?.proposal ?? found?.rubric)?.testPoints ?? 0;
}

export function useSaveAssignment(courseId: string, opened?: Assignment, rubric?: FoundRubric) {
  const create = useCommand("assignments.createAssignment");
  const update = useCommand("assignments.updateAssignment");
  const seenVersion = useRef(opened?.version ?? 1);
  // What the school had when the form began. New data from the server never changes it.
  const savedRubric = useRef({ version: rubric?.version ?? 0, criteria: inputOf(startingCriteria(rubric)) });
  const [conflict, setConflict] = useState<Conflict | null>(null);
  const [hiding, setHiding] = useState<{ groupSetId: string | null; count: number } | null>(null);

  /** Warns if the change would hide students' drafts. Saving the same a second time confirms it. */
  async function warns(before: Assignment, { groupSetId = null }: Settings): Promise<boolean> {
    if (groupSetId === before.groupSetId || groupSetId === hiding?.groupSetId) return false;
    const count = await countDraftsOf(before.assignmentId);
    if (count > 0) setHiding({ groupSetId, count });
    return count > 0;
  }

  function changedRubric(drafts: readonly CriterionDraft[]) {
    const criteria = inputOf(drafts);
    const { version, criteria: saved } = savedRubric.current;
    if (JSON.stringify(criteria) === JSON.stringify(saved)) return undefined;
    return {
      version,
      criteria,
      takesPoints: criteria.length > 0,
      testPoints: testPointsOf(rubric),
    };
  }

  /** Returns false if someone else has changed the same settings. */
  async function saveSettings(
    before: Assignment,
    { settings, published, criteria, scalesGrades }: Edited,
  ): Promise<boolean> {
    const { assignmentId } = before;
    const begun = { ...before, published: before.state === "published" };
    // A rubric sets the points itself, once it applies.
    const pointsMax = criteria.length > 0 ? before.pointsMax : settings.pointsMax;
    const changes = changedFields({ ...settings, pointsMax }, begun);
    const change = changedRubric(criteria);
    const input = {
      assignmentId,
      ...changes,
      ...(!scalesGrades && { scalesGrades }),
      ...(change && { rubric: change }),
      ...changedFields({ published }, begun),
    };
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
  async function save(edited: Edited, key: string) {
    const { settings, criteria, scalesGrades: _, ...rest } = edited;
    if (opened === undefined) {
      const created = await create.run(
        { courseId, ...settings, ...rest, rubric: changedRubric(criteria) },
        key,
      );
      return { assignmentId: created.assignmentId, needsReview: false };
    }
    if ((await warns(opened, settings)) || !(await saveSettings(opened, edited))) return null;
    const { assignmentId } = opened;
    const saved = changedRubric(criteria) && (await read("assignments.getRubric", { assignmentId }));
    return { assignmentId, needsReview: saved?.proposal != null };
  }

  function keepMine({ newest }: Conflict) {
    seenVersion.current = newest.version;
    setConflict(null);
  }

  return { save, conflict, keepMine, hiding };
}
