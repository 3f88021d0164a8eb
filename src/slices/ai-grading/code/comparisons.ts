/** Loads a comparison of programs, and decides what of it is still true. */
import { hash } from "node:crypto";
import type { Looking } from "#contributions/subject.ts";
import { loadTestedWork } from "#slices/assignments/api.ts";
import type { CodeReport } from "../stored-values.ts";
import type { Db } from "../task/task.ts";

export function comparisonOf(db: Db, assignmentId: string) {
  return db
    .selectFrom("code_comparisons")
    .selectAll()
    .where("assignment_id", "=", assignmentId)
    .executeTakeFirst();
}

/** A digest of what `listSubmitted` returns. */
export const digestOf = (submitted: readonly { readonly id: string; readonly attempt: number }[]): string =>
  hash("sha256", submitted.map(({ id, attempt }) => `${id} ${attempt}`).join());

type Assignment = Parameters<typeof loadTestedWork>[1];

/** The names that graders know these submissions by, and the attempt of each that counts. Withdrawn and erased ones are missing. */
export async function loadNamed(looking: Looking, assignment: Assignment, ids: readonly string[]) {
  const { tested } =
    ids.length === 0 ? { tested: [] } : await loadTestedWork(looking, assignment, [...new Set(ids)]);
  return new Map(
    tested.map(({ submissionId, name, attempt }) => [submissionId, { submissionId, name, attempt }]),
  );
}

/** The pairs whose attempts still count, with their names. Graders mustn't see other attempts while names are hidden. */
export async function loadCurrentPairs(looking: Looking, assignment: Assignment, pairs: CodeReport["pairs"]) {
  const ids = pairs.flatMap(({ one, other }) => [one.submissionId, other.submissionId]);
  const named = await loadNamed(looking, assignment, ids);
  return pairs.flatMap((pair) => {
    const [one, other] = [named.get(pair.one.submissionId), named.get(pair.other.submissionId)];
    return one?.attempt === pair.one.attempt && other?.attempt === pair.other.attempt
      ? { ...pair, one, other }
      : [];
  });
}
