/** What the guards for teaching assistants share: whom they apply to, and from when. */

import { gradebookFacts } from "#contributions/gradebook.ts";
import type { School } from "#contributions/subject.ts";
import type { GuardedQuestion } from "#kernel/access/guards.ts";
import { gather } from "#kernel/contributions/point.ts";
import { Refusal } from "#kernel/declare/errors.ts";
import type { Permission } from "#kernel/declare/policy.ts";
import { manages, permittedCourses, teaches } from "#slices/courses/api.ts";
import { originalIdOf } from "../activity/replacements.ts";
import { kindsOf } from "../kind.ts";
import { isStarted } from "../standing/facts.ts";
import type { ActivityRow } from "../tables.ts";

/** The courses of this command in which the caller is a teaching assistant. */
export const assistedCourses = (permission: Permission, question: GuardedQuestion) =>
  permittedCourses(permission, question, (access) => teaches(access) && !manages(access));

/** Whether any student has begun it, or has a grade for it in the gradebook. */
export async function hasWork(school: School, activity: ActivityRow): Promise<boolean> {
  for (const { hasGrades } of gradebookFacts.of(school.slices))
    if (await hasGrades(school.database, activity.id)) return true;
  const kind = kindsOf(school.slices).get(activity.kind);
  return (await kind?.hasUnmatchedWork?.(school.database, activity)) || isStarted(school, activity);
}

/** Call it before the handler, which may delete the work that it names with every sign that it was started. */
export async function loadWasStarted(question: GuardedQuestion, work: ReadonlyMap<string, ActivityRow>) {
  const startedIds = await gather(Object.values(question.input ?? {}), async (id) => {
    const named = work.get(String(id));
    return named !== undefined && (await hasWork(question, named)) ? [id] : [];
  });
  return async (activity: ActivityRow) => {
    if (startedIds.includes(activity.id) || (await hasWork(question, activity))) return true;
    // Closing a make-up would open the keys of its original.
    const original = work.get(originalIdOf(activity.replaces ?? undefined) ?? "");
    return activity.published && original !== undefined && hasWork(question, original);
  };
}

/** The refusal of a change to started work. */
export const startedWork = (title: string) =>
  new Refusal("forbidden", `Students have started “${title}”, so only an instructor can make this change.`);
