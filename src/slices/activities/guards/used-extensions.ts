/** A teaching assistant can give extensions, but can't take back what a student is using or has used. */

import type { WatchRows } from "#kernel/access/guards.ts";
import { gather } from "#kernel/contributions/point.ts";
import { Refusal } from "#kernel/declare/errors.ts";
import { loadAssigned } from "#slices/courses/api.ts";
import { extensionsOf } from "../extensions/extensions.ts";
import { kindOf } from "../kind.ts";
import { termsOf } from "../standing/dates.ts";
import { factsOfAll, loadFacts } from "../standing/facts.ts";
import { noFacts } from "../standing/standing.ts";
import { type ActivityRow, activitiesTables, type ExtensionRow, type Facts } from "../tables.ts";
import type { AssistantCommand } from "./started-work.ts";

type Terms = ReturnType<typeof termsOf> & { readonly lateDays: number };

/** Returns the check. It compares what applies to the student, because even a new extension can replace a better time factor. */
export function watchExtensions(command: AssistantCommand, watchRows: WatchRows) {
  const changedRows = watchRows({ extensions: activitiesTables.extensions });
  return async () => {
    const byOwner = Map.groupBy(await changedRows(), ({ before, after }) =>
      String((before ?? after)?.owner_id),
    );
    for (const [ownerId, changes] of byOwner) {
      const current = await extensionsOf(command.question.database, { ownerId });
      const old = [
        ...current.filter(({ id }) => !changes.some(({ after }) => after?.id === id)),
        ...changes.flatMap(({ before }) => (before as ExtensionRow | null) ?? []),
      ];
      await requireNoLoss(command, ownerId, { old, current });
    }
  };
}

async function requireNoLoss(
  { question, work, wasStarted }: AssistantCommand,
  ownerId: string,
  { old, current }: Record<"old" | "current", readonly ExtensionRow[]>,
): Promise<void> {
  const { database, slices } = question;
  const extended = [...work.values()].filter(({ id, course_id }) =>
    old.some(({ scope_id }) => scope_id === id || scope_id === course_id),
  );
  if (extended.length === 0) return;
  const assigned = await loadAssigned(database, [...new Set(extended.map((row) => row.course_id))]);
  // A group's work also counts for its former members.
  const hasGroups = extended.some((row) => row.group_set_id !== null);
  const all = await (hasGroups ? factsOfAll(question, extended) : loadFacts(question, extended, [ownerId]));
  const own = all.filter((row) => row.owner_id === ownerId || row.group_id === ownerId);
  const uses = await gather(extended, async (activity): Promise<[ActivityRow, Facts][]> => {
    if (!activity.hides_names)
      return own.filter((row) => row.activity_id === activity.id).map((facts) => [activity, facts]);
    // A refusal that depended on this student's work would tell a grader when they submitted.
    return (await wasStarted(activity)) ? [[activity, { ...noFacts, is_in_progress: true }]] : [];
  });
  for (const [activity, facts] of uses) {
    const dated = { ...activity, due_at: facts.own_due_at ?? activity.due_at };
    const termsWith = (rows: readonly ExtensionRow[]): Terms => ({
      ...termsOf(kindOf(slices, activity), dated, assigned.of(activity.id, ownerId), rows),
      lateDays: rows.find(({ scope_id }) => scope_id === activity.course_id)?.extra_late_days ?? 0,
    });
    if (losesUsedPart(facts, termsWith(old), termsWith(current)))
      throw new Refusal(
        "forbidden",
        `This extension may have been used for “${activity.title}”, so only an instructor can shorten or remove it.`,
      );
  }
}

/**
 * Whether the change takes away a part of an extension that the student needs. Work in progress may need all of it. Submitted
 * work only needs the time until it came in.
 */
function losesUsedPart(facts: Facts, before: Terms, after: Terms): boolean {
  const times = [facts.submitted_at, ...(facts.attempts ?? []).map(({ submittedAt }) => submittedAt)];
  const neededUntil = facts.is_in_progress ? Infinity : Math.max(...times.map((at) => at ?? 0));
  const endOf = ({ dates }: Terms, name: "dueAt" | "closesAt") => dates[name] ?? Infinity;
  return (
    (["dueAt", "closesAt"] as const).some(
      (name) => endOf(after, name) < Math.min(endOf(before, name), neededUntil),
    ) ||
    (after.lateDays < before.lateDays && endOf(after, "dueAt") < neededUntil) ||
    (facts.is_in_progress &&
      (after.addedMinutes < before.addedMinutes ||
        after.extraAttempts < before.extraAttempts ||
        (after.dates.opensAt ?? 0) > (before.dates.opensAt ?? 0)))
  );
}
