/** Two accounts of one person each have their own terms in an activity. A merge picks one of the two. */

import { tablesOf } from "#engines/store/port.ts";
import { type AccountMerge, chosenIn } from "#kernel/declare/person-life.ts";
import type { AssigneesTable, AssignTables } from "../assign/tables.ts";
import { hasChance, isMissed, type Terms } from "./decide.ts";
import type { AssignStep } from "./terms.ts";
import { keepingObligations, renameAssignee } from "./update.ts";

type Step = AssignStep & { readonly newId: () => string };

/** The account that has got further counts. If both have submitted, the later deadline does, so that nothing becomes late. */
function rankOf(terms: Terms, now: number): readonly number[] {
  const { assigneeIds, isSubmitted, isStarted, deadline } = terms;
  const isOpen = hasChance(terms, deadline) && !isMissed(terms, now);
  const lateAfter = isSubmitted ? (deadline ?? Infinity) : 0;
  return [
    assigneeIds.length > 0,
    isSubmitted,
    lateAfter,
    isOpen && isStarted,
    isOpen,
    isMissed(terms, now),
  ].map(Number);
}

/** Merges two enrollments of a course with `apply`. The dates of the person's groups don't change. */
export async function mergingObligations(
  step: Step,
  courseId: string,
  merge: AccountMerge,
  apply: () => Promise<unknown>,
): Promise<void> {
  const { from, into } = merge;
  const sources = new Map<string, string>();
  function choose(id: string, termsOf: (accountId: string) => Terms): string {
    const [kept, other] = [rankOf(termsOf(into), step.now), rankOf(termsOf(from), step.now)];
    const at = kept.findIndex((each, index) => each !== other[index]);
    const source = chosenIn(merge, id, merge) ?? ((other[at] ?? 0) > (kept[at] ?? 0) ? from : into);
    sources.set(id, source);
    return source;
  }
  await keepingObligations(
    step,
    { courseId, studentIds: [into, from], merge: { from, into, choose } },
    apply,
  );
  const named = await tablesOf<AssignTables>(step.tx)
    .selectFrom("assignees")
    .selectAll()
    .where("course_id", "=", courseId)
    .where("assignee_id", "in", [from, into])
    .execute();
  for (const row of named) if (sources.get(row.activity_id) !== row.assignee_id) await dropName(step, row);
}

/** Deletes the dates that a student has by name. If others have kept them, they stay, like those of a deleted section. */
export async function dropName(
  { tx: database, newId }: Pick<Step, "tx" | "newId">,
  row: AssigneesTable,
): Promise<void> {
  const tx = tablesOf<AssignTables>(database);
  const into = newId();
  if (
    await renameAssignee(tx, row.course_id, { from: row.assignee_id, into }, (id) => id === row.activity_id)
  )
    await tx
      .updateTable("assignees")
      .set({ kind: "section", assignee_id: into })
      .where("id", "=", row.id)
      .execute();
  else await tx.deleteFrom("assignees").where("id", "=", row.id).execute();
}
