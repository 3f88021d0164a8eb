/** What graders do with a regrade request: answer it, accept it with a new grade, or allow another one. */

import { type Database, tablesOf } from "#engines/store/port.ts";
import { invalidField, Refusal } from "#kernel/declare/errors.ts";
import { nextVersion, type ParentRowKind, requireVersion } from "#slices/courses/api.ts";
import { requireNotOwn } from "../own-work.ts";
import type { GradingTables, RegradeRequestRow } from "../tables.ts";
import { selectRequests } from "./requests.ts";

interface Answering {
  readonly tx: Database;
  readonly now: number;
  readonly by: string;
}

/** A kind's requests, for its policies. A request of another kind isn't found, because its parent isn't among `parents`. */
export function requestRowsOf<Parent>(
  parents: ParentRowKind<unknown, Parent>,
  parentColumn: "activity_id" | "work_id",
) {
  return parents.child<"part_regrade_requests", "regradeRequestId", GradingTables>({
    table: "part_regrade_requests",
    noun: "regrade request",
    idField: "regradeRequestId",
    parentId: (row) => row[parentColumn],
  });
}

/** Saves the reply to the `version` that the grader saw. Refuses a second reply. The kind notifies the student. */
export async function answerRequest(
  step: Answering,
  row: RegradeRequestRow,
  {
    version,
    outcome,
    answer,
  }: { readonly version: number; readonly outcome: "changed" | "unchanged"; readonly answer: string },
): Promise<RegradeRequestRow> {
  await requireChangeable(step, row, version);
  if (row.state === "answered")
    throw new Refusal("regrade_request_answered", "This regrade request was already answered.");
  return update(step, row, {
    state: "answered",
    outcome,
    answer,
    answered_by: step.by,
    answered_at: step.now,
  });
}

/** Accepts a request in the command that has just graded its submission or answer. Refuses if the points are the same. */
export async function acceptRequest(
  step: Answering,
  { regradeRequestId, answer }: { readonly regradeRequestId: string; readonly answer: string },
  graded: {
    readonly targetId: string;
    hasSamePoints(request: RegradeRequestRow): boolean | Promise<boolean>;
  },
): Promise<RegradeRequestRow> {
  const row = await selectRequests(step.tx).selectAll().where("id", "=", regradeRequestId).executeTakeFirst();
  if (row?.target_id !== graded.targetId)
    throw invalidField("accepts", "This regrade request is about other work.");
  const accepted = await answerRequest(step, row, { version: row.version, outcome: "changed", answer });
  if (await graded.hasSamePoints(row))
    throw new Refusal(
      "grade_unchanged",
      "The points are the same as before. Change them, or decline the request.",
    );
  return accepted;
}

/** Lets the student ask again about the same release, even after the deadline. */
export async function reopenRequest(
  step: Answering,
  row: RegradeRequestRow,
  seenVersion: number,
): Promise<RegradeRequestRow> {
  await requireChangeable(step, row, seenVersion);
  if (row.state === "open")
    throw new Refusal(
      "regrade_request_open",
      "This regrade request hasn't been answered yet. Answer it instead.",
    );
  return update(step, row, { reopened: true });
}

async function requireChangeable({ tx, by }: Answering, row: RegradeRequestRow, seenVersion: number) {
  requireNotOwn(row, by);
  await requireVersion(tx, "this regrade request", row, seenVersion);
}

async function update(
  { tx, now, by }: Answering,
  row: RegradeRequestRow,
  changes: Partial<RegradeRequestRow>,
) {
  const columns = { ...changes, ...nextVersion(row, by, now) };
  await tablesOf<GradingTables>(tx)
    .updateTable("part_regrade_requests")
    .set(columns)
    .where("id", "=", row.id)
    .execute();
  return { ...row, ...columns };
}
