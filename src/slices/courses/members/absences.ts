/** The times when someone wasn't a student of a course, because they had left it or had another role. */

import { staffRoles } from "../schema.ts";
import type { EnrollmentsTable } from "../tables.ts";

type Absences = EnrollmentsTable["absences"];

/** The end of an absence that hasn't ended. */
const stillAway = Number.MAX_SAFE_INTEGER;

/** The absences that are over, and the one that is under way. For an active student, that one starts `now`. */
export function splitAbsences({ absences, role, since, ended_at }: EnrollmentsTable, now: number) {
  const open = absences.find(({ until }) => until === stillAway);
  const from = open?.from ?? (role === "student" ? (ended_at ?? now) : since);
  const taught = open?.taught || staffRoles.includes(role);
  return {
    earlier: absences.filter((each) => each !== open),
    current: { from, until: stillAway, ...(taught && { taught }) },
  };
}

/** The absences of a person with two accounts: the times when neither was a student. `isStudent` if they are one after the merge. */
export function uniteAbsences(
  accounts: readonly [EnrollmentsTable, EnrollmentsTable],
  isStudent: boolean,
  now: number,
): Absences {
  function timesAway(row: EnrollmentsTable): Absences {
    const { earlier, current } = splitAbsences(row, now);
    return [{ from: 0, until: row.since }, ...earlier, current];
  }
  const [one, other] = [timesAway(accounts[0]), timesAway(accounts[1])];
  const bothAway = one
    .flatMap((first) =>
      other.map(({ from, until }) => ({
        from: Math.max(first.from, from),
        until: Math.min(first.until, until),
      })),
    )
    .filter(({ from, until }) => 0 < from && from < until && !(isStudent && until === stillAway));
  // Having taught limits what they may do later, even if their other account was a student then. An empty absence records it.
  const taught = [...one, ...other]
    .filter((each) => each.taught)
    .map(({ until }) => ({ from: Math.min(until, now), until: Math.min(until, now), taught: true }));
  return [...taught, ...bothAway];
}
