/** What the guards for teaching assistants share: from when they apply. */

import { gradebookFacts } from "#contributions/gradebook.ts";
import type { School } from "#contributions/subject.ts";
import type { GuardedQuestion } from "#kernel/access/guards.ts";
import { Refusal } from "#kernel/declare/errors.ts";
import { originalIdOf } from "../activity/replacements.ts";
import { kindsOf } from "../kind.ts";
import { isStarted } from "../standing/facts.ts";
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

/** Call it before the handler, which may delete the work that it names with every sign that it was started. */
export async function loadWasStarted(question: GuardedQuestion, work: ReadonlyMap<string, ActivityRow>) {
  const known = new Map<string, boolean>();
  async function hadWork(activity: ActivityRow): Promise<boolean> {
    const answer = known.get(activity.id) ?? (await hasWork(question, activity));
    known.set(activity.id, answer);
    return answer;
  }
  for (const named of Object.values(question.input ?? {}).flatMap((id) => work.get(String(id)) ?? []))
    await hadWork(named);
  return async (activity: ActivityRow) => {
    if (await hadWork(activity)) return true;
    // Closing a make-up would open the keys of its original.
    const original = work.get(originalIdOf(activity.replaces ?? undefined) ?? "");
    return activity.published && original !== undefined && hadWork(original);
  };
}

/** The refusal of a change to started work. */
export const startedWork = (title: string) =>
  new Refusal("forbidden", `Students have started “${title}”, so only an instructor can make this change.`);
