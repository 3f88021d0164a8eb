/**
 * A teaching assistant can't remove students' work, change what they were asked, or change a score other than by grading. We look at
 * the rows that the command has written, so no handler has to remember this.
 */

import type { School } from "#contributions/subject.ts";
import type { RowChange, WatchRows } from "#kernel/access/guards.ts";
import { Refusal } from "#kernel/declare/errors.ts";
import type { Slice } from "#kernel/declare/slice.ts";
import { anyActivitiesById } from "../activity/rows.ts";
import { changedScores } from "../grade-changes/history.ts";
import { factsOfAll } from "../standing/facts.ts";
import type { ActivityRow, FactsRow } from "../tables.ts";
import { activitiesTables } from "../tables.ts";
import { isGuarded, isRemoval, losesWork, redefinedWork } from "./protected-rows.ts";
import { type AssistantCommand, startedWork } from "./started-work.ts";

/** A group's draft is in another slice than the group, but it has facts. */
const { activity_facts } = activitiesTables;

/** Returns the check for after the handler. A command that `sortsPapers` may move scores that aren't released. */
export async function watchRecords(
  { question, assistantId, work, wasStarted }: AssistantCommand,
  watchRows: WatchRows,
  { sortsPapers }: { readonly sortsPapers: boolean },
) {
  const { database, slices } = question;
  const tables = guardedTables(slices);
  const changedRows = watchRows(
    Object.fromEntries([...tables].map(([name, { declared }]) => [name, declared])),
  );
  const pending = [...work.values()].filter((row) => row.facts_cursor !== null);
  const derived = await factsOfAll(question, pending);

  async function check() {
    const changes = await changedRows();
    const isActivity = (id: string) =>
      work.has(id) || changes.some(({ table, after }) => table === "activities" && after?.id === id);
    for (const each of changes) {
      const table = tables.get(each.table);
      if (table === undefined || each.table === "activity_facts") continue;
      const change = { ...each, ...table, siblings: { ...table.siblings, activity_facts }, assistantId };
      if (await losesWork(database, change))
        throw new Refusal("forbidden", "This can't be undone, so only an instructor can do it.");
      const redefined = redefinedWork(change, isActivity).flatMap((id) => work.get(id) ?? []);
      const withoutGroups = [...work.values()].filter(
        (row) => isRemoval(each) && row.group_set_id === each.before?.id,
      );
      for (const activity of [...redefined, ...withoutGroups])
        if (await wasStarted(activity)) throw startedWork(activity.title);
    }
    for (const [before, after] of await changedFacts(question, changes, { pending, derived })) {
      if (sortsPapers && !isReleased(before) && !isReleased(after)) continue;
      if (changesGrade(before, after))
        throw new Refusal(
          "forbidden",
          "This would change a student's submission or grade, so only an instructor can do it.",
        );
    }
  }
  return check;
}

function guardedTables(slices: readonly Slice[]) {
  return new Map(
    slices.flatMap(({ tables: siblings }) =>
      Object.entries(siblings).flatMap(([name, declared]) =>
        isGuarded(declared) ? [[name, { declared, siblings }] as const] : [],
      ),
    ),
  );
}

type Facts = FactsRow | null;

/**
 * Students' facts before and after the command. A change for the whole class only marks the activity instead of rewriting its
 * rows, so then we get the facts from its kind. `pending` activities were already marked before the command. Their rows are out
 * of date, so `derived` has the facts that were calculated for them before the handler ran.
 */
async function changedFacts(
  school: School,
  changes: readonly RowChange[],
  { pending, derived }: { readonly pending: readonly ActivityRow[]; readonly derived: readonly FactsRow[] },
): Promise<[Facts, Facts][]> {
  const marked = changes.flatMap(({ table, before, after }) =>
    table === "activities" && before?.facts_cursor === null && after?.facts_cursor === ""
      ? [before as ActivityRow]
      : [],
  );
  const whole = await anyActivitiesById(
    school.database,
    [...pending, ...marked].map(({ id }) => id),
  );
  const byKey = (rows: readonly FactsRow[]) =>
    new Map(rows.map((row) => [`${row.activity_id} ${row.owner_id}`, row]));
  const old = byKey([...derived, ...(await factsOfAll(school, marked))]);
  const current = byKey(await factsOfAll(school, [...whole.values()]));
  const written = changes.filter(
    ({ table, before, after }) =>
      table === "activity_facts" && !pending.some(({ id }) => id === (before ?? after)?.activity_id),
  );
  return [
    ...written.map(({ before, after }): [Facts, Facts] => [before as Facts, after as Facts]),
    ...[...new Set([...old.keys(), ...current.keys()])].map((key): [Facts, Facts] => [
      old.get(key) ?? null,
      current.get(key) ?? null,
    ]),
  ];
}

const isReleased = (facts: Facts) =>
  facts !== null && facts.hundredths !== null && facts.released_at !== null;

function changesGrade(before: Facts, after: Facts): boolean {
  return (
    changedScores(before, after).length > 0 ||
    isReleased(before) !== isReleased(after) ||
    (before?.is_submitted === true && !after?.is_submitted)
  );
}
