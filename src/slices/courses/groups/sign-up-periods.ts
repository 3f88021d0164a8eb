/** When students could choose their own group. Whoever could owes the work of groups, also without one. */

import { timeOfId } from "#base/ids.ts";
import { type Database, tablesOf } from "#engines/store/port.ts";
import type { CoursesTables, GroupSetsTable } from "../tables.ts";

type SignUp = Pick<GroupSetsTable, "sign_up" | "sign_up_until">;

const periodsFrom = (from: number, { sign_up, sign_up_until: until }: SignUp) =>
  sign_up && (until ?? Infinity) > from ? [{ from, until }] : [];

const periodsOf = (row: GroupSetsTable) => row.sign_up_periods ?? periodsFrom(timeOfId(row.id), row);

/** A set's periods once its sign-up has these settings. */
export function signUpPeriodsAfter(row: GroupSetsTable, next: SignUp, now: number) {
  if (next.sign_up === row.sign_up && next.sign_up_until === row.sign_up_until) return row.sign_up_periods;
  const earlier = periodsOf(row).map(({ from, until }) => ({ from, until: Math.min(until ?? now, now) }));
  return [...earlier, ...periodsFrom(now, next)];
}

/** The periods of each of these sets, oldest first. */
export async function loadSignUpPeriods(database: Database, setIds: readonly string[]) {
  const sets = tablesOf<CoursesTables>(database).selectFrom("group_sets").selectAll();
  const rows = setIds.length === 0 ? [] : await sets.where("id", "in", setIds).execute();
  return new Map(rows.map((row) => [row.id, periodsOf(row)]));
}
