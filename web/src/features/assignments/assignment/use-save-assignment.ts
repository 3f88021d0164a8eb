/** Saves what has changed in an assignment's details. It never overwrites someone else's changes without a warning. */
import { useRef, useState } from "react";
import { CallError, read } from "../../../client/client.ts";
import type { Assignment } from "../../../client/contract.ts";
import { useCommand } from "../../../client/data.ts";
import { changedFields, contestedFields } from "../../../ui/forms/changed-fields.ts";
import { countDraftsOf } from "../drafts/count-drafts.ts";
import type { settingsSaid } from "./settings-fields.tsx";

type Settings = ReturnType<typeof settingsSaid>;

interface Conflict {
  readonly newest: Assignment;
  /** The settings that both this person and someone else have changed. */
  readonly contested: readonly (keyof Settings)[];
}

/** `opened` is what the form began with. */
export function useSaveAssignment(opened: Assignment) {
  const { assignmentId } = opened;
  const update = useCommand("assignments.updateAssignment");
  const seenVersion = useRef(opened.version);
  const [conflict, setConflict] = useState<Conflict | null>(null);
  const [hiding, setHiding] = useState<{ groupSetId: string | null; count: number } | null>(null);

  /** Warns if the change would hide students' drafts. Saving the same a second time confirms it. */
  async function warns({ groupSetId = null }: Settings): Promise<boolean> {
    if (groupSetId === opened.groupSetId || groupSetId === hiding?.groupSetId) return false;
    const count = await countDraftsOf(assignmentId);
    if (count > 0) setHiding({ groupSetId, count });
    return count > 0;
  }

  /** Returns false if people must decide something first. With `scalesGrades`, grades keep their percentage of new points. */
  async function save(
    settings: Settings,
    { scalesGrades }: { readonly scalesGrades: boolean },
  ): Promise<boolean> {
    if (await warns(settings)) return false;
    const changes = changedFields(settings, opened);
    if (Object.keys(changes).length === 0) return true;
    const input = { assignmentId, ...changes, ...(!scalesGrades && { scalesGrades }) };
    try {
      await update.run({ ...input, version: seenVersion.current });
    } catch (error) {
      if (!(error instanceof CallError) || error.code !== "stale_version") throw error;
      const newest = await read("assignments.getAssignment", { assignmentId });
      const contested = contestedFields(changes, opened, newest);
      if (contested.length > 0) {
        setConflict({ newest, contested });
        return false;
      }
      await update.run({ ...input, version: newest.version });
    }
    return true;
  }

  function keepMine({ newest }: Conflict) {
    seenVersion.current = newest.version;
    setConflict(null);
  }

  return { save, conflict, keepMine, hiding };
}
