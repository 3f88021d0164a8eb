/** A teaching assistant can't end work that a solution waits for, or reopen it or submit to it after students could read that solution. */

import type { School } from "#contributions/subject.ts";
import type { Database } from "#engines/store/port.ts";
import type { RowChange, WatchRows } from "#kernel/access/guards.ts";
import { contributionPoint, gather } from "#kernel/contributions/point.ts";
import { Refusal } from "#kernel/declare/errors.ts";
import { loadOver } from "../standing/over.ts";
import { activitiesTables, type FactsRow } from "../tables.ts";
import type { AssistantCommand } from "./started-work.ts";

/** The ids of the work that solutions in this course were told to wait for. */
export const awaitedWork = contributionPoint<(database: Database, courseId: string) => Promise<string[]>>();

/** Returns a function that finds which of the `isWanted` work that solutions wait for is over. */
export async function loadAwaited(
  { database, slices, now }: School & { readonly now: number },
  courseId: string,
  isWanted: (id: string) => boolean,
) {
  const named = await gather(awaitedWork.of(slices), (list) => list(database, courseId));
  const ids = [...new Set(named)].filter(isWanted);
  return async (): Promise<Set<string>> => {
    if (ids.length === 0) return new Set();
    // Only its own dates count, so that next week's work can begin as a duplicate.
    const overOf = await loadOver({ database, now }, [courseId], async () => false);
    return new Set(await gather(ids, async (id) => ((await overOf(id)).at <= now ? [id] : [])));
  };
}

/** Returns the check of one course, for after the handler. */
export async function watchAwaitedWork(
  { question, work }: AssistantCommand,
  courseId: string,
  watchRows: WatchRows,
) {
  const loadOverIds = await loadAwaited(question, courseId, (id) => work.get(id)?.graded === true);
  const before = await loadOverIds();
  const changedFacts = watchRows(
    before.size === 0 ? {} : { activity_facts: activitiesTables.activity_facts },
  );
  return async () => {
    for (const { after } of (await changedFacts()).filter(addsAttempt))
      if (before.has(String(after?.activity_id)))
        throw new Refusal(
          "forbidden",
          "This student may have read the solution, so only an instructor can submit for them.",
        );
    const [id] = before.symmetricDifference(await loadOverIds());
    if (id === undefined) return;
    const title = work.get(id)?.title;
    throw new Refusal(
      "forbidden",
      before.has(id)
        ? `Students may have read the solution to “${title}”, so only an instructor can open it again.`
        : `This would open the solution to “${title}”, so only an instructor can do it.`,
    );
  };
}

function addsAttempt({ before, after }: RowChange): boolean {
  const count = (facts: FactsRow | null) => facts?.attempts?.length ?? Number(facts?.is_submitted ?? false);
  return count(after as FactsRow | null) > count(before as FactsRow | null);
}
