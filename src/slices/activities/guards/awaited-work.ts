/** A teaching assistant can't end work that a solution waits for, or reopen it or submit to it after students could read that solution. */

import type { School } from "#contributions/subject.ts";
import type { RowChange, WatchRows } from "#kernel/access/guards.ts";
import { contributionPoint, gather } from "#kernel/contributions/point.ts";
import { Refusal } from "#kernel/declare/errors.ts";
import { kindOf } from "../kind.ts";
import { activitiesTables, type FactsRow } from "../tables.ts";
import { loadEnded } from "./reopened-work.ts";
import type { AssistantCommand } from "./started-work.ts";

/** The ids of the work that solutions in this course wait for. It can be costly, so it's only asked when something has changed. */
export const awaitedWork = contributionPoint<(school: School, courseId: string) => Promise<string[]>>();

/** The first of `ids` that a solution waits for. */
export async function firstAwaited(school: School, courseId: string, ids: Iterable<string>) {
  const asked = [...ids];
  if (asked.length === 0) return undefined;
  const awaited = await gather(awaitedWork.of(school.slices), (list) => list(school, courseId));
  return asked.find((id) => awaited.includes(id));
}

/** Returns the check of one course, for after the handler. */
export async function watchAwaitedWork(
  { question, work }: AssistantCommand,
  courseId: string,
  watchRows: WatchRows,
) {
  const before = await loadEnded(question, courseId);
  const { activity_facts, extensions } = activitiesTables;
  const [changedFacts, changedExtensions] = [watchRows({ activity_facts }), watchRows({ extensions })];
  async function refuse(ids: Iterable<string>, why: (title: string) => string, knownId?: string) {
    const id = knownId ?? (await firstAwaited(question, courseId, ids));
    if (id !== undefined) throw new Refusal("forbidden", why(work.get(id)?.title ?? ""));
  }
  function showsKeys(id: string): boolean {
    const row = work.get(id);
    return row !== undefined && kindOf(question.slices, row).showsKeys === true;
  }
  const endedAmong = (changes: readonly RowChange[], column: string) =>
    changes.map(({ after }) => String(after?.[column])).filter((id) => before.wasOver.has(id));
  return async () => {
    const { over } = await loadEnded(question, courseId);
    await refuse(
      over.difference(before.over),
      (title) => `This would open the solution to “${title}”, so only an instructor can do it.`,
    );
    const reopened = [...before.over.difference(over), ...endedAmong(await changedExtensions(), "scope_id")];
    await refuse(
      reopened,
      (title) =>
        `Students may have read the solution to “${title}”, so only an instructor can open it again.`,
      // Work that shows its keys, such as a game, is its own solution.
      reopened.find(showsKeys),
    );
    await refuse(
      endedAmong((await changedFacts()).filter(addsAttempt), "activity_id"),
      () => "This student may have read the solution, so only an instructor can submit for them.",
    );
  };
}

function addsAttempt({ before, after }: RowChange): boolean {
  const count = (facts: FactsRow | null) => facts?.attempts?.length ?? Number(facts?.is_submitted ?? false);
  return count(after as FactsRow | null) > count(before as FactsRow | null);
}
