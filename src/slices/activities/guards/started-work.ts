/** Decides whether work has been started. The guards for teaching assistants apply from then on. */

import { gradebookFacts } from "#contributions/gradebook.ts";
import type { School } from "#contributions/subject.ts";
import type { GuardedQuestion } from "#kernel/access/guards.ts";
import { Refusal } from "#kernel/declare/errors.ts";
import { loadAssigned } from "#slices/courses/api.ts";
import { originalIdOf } from "../activity/replacements.ts";
import { kindsOf } from "../kind.ts";
import { isStarted } from "../standing/facts.ts";
import { isDuplicate, isForOthers } from "../standing/over.ts";
import type { ActivityRow } from "../tables.ts";

/** A teaching assistant's command, with the work of their courses as it was before the handler. */
export interface AssistantCommand {
  readonly question: GuardedQuestion;
  readonly assistantId: string;
  /** By id, including the trash. */
  readonly work: ReadonlyMap<string, ActivityRow>;
  wasStarted(activity: ActivityRow): Promise<boolean>;
}

/** Whether any student has begun it, even with a draft, or was given a grade for it in the gradebook. */
export async function hasWork(school: School, activity: ActivityRow): Promise<boolean> {
  for (const { hasGrades } of gradebookFacts.of(school.slices))
    if (await hasGrades(school.database, activity.id)) return true;
  const kind = kindsOf(school.slices).get(activity.kind);
  return (
    (await kind?.hasUnmatchedWork?.(school.database, activity)) ||
    isStarted(school, activity, { withDrafts: true })
  );
}

/**
 * Returns a function that says whether an activity was started. Call this before the handler, which may delete the work along
 * with all evidence that it was started.
 */
export async function loadWasStarted(question: GuardedQuestion, work: ReadonlyMap<string, ActivityRow>) {
  const known = new Map<string, boolean>();
  async function hadWork(activity: ActivityRow): Promise<boolean> {
    const answer = known.get(activity.id) ?? (await hasWork(question, activity));
    known.set(activity.id, answer);
    return answer;
  }
  // Fill the cache before the handler runs. The field with the activity's id differs between operations, so try every
  // input value. Checking an activity that the command doesn't change is harmless.
  for (const named of Object.values(question.input ?? {}).flatMap((id) => work.get(String(id)) ?? []))
    await hadWork(named);
  const duplicates = [...work.values()].filter((row) => row.published && row.first_id !== null);
  const courseIds = [...new Set(duplicates.map((row) => row.course_id))];
  const assigned = courseIds.length === 0 ? null : await loadAssigned(question.database, courseIds);
  // A make-up, or another section's version, counts as started once the work that it repeats has been started.
  // Otherwise an assistant could close it, which would reveal that work's answer keys.
  const repeats = (activity: ActivityRow, other: ActivityRow) =>
    originalIdOf(activity.replaces ?? undefined) === other.id ||
    (assigned !== null && isDuplicate(other, activity) && isForOthers(assigned, other, activity));
  return async (activity: ActivityRow) => {
    if (await hadWork(activity)) return true;
    if (!activity.published && !work.get(activity.id)?.published) return false;
    for (const other of work.values()) if (repeats(activity, other) && (await hadWork(other))) return true;
    return false;
  };
}

/** The refusal of a change to started work. */
export const startedWork = (title: string) =>
  new Refusal("forbidden", `Students have started “${title}”, so only an instructor can make this change.`);
