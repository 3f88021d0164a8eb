/** Accepts work as the next attempt of a student or group, with a receipt. Every way to submit ends up here. */

import { createHash } from "node:crypto";
import { uuidv4 } from "#base/ids.ts";
import type { Time } from "#base/time.ts";
import type { School } from "#contributions/subject.ts";
import { tablesOf } from "#engines/store/port.ts";
import type { FileColumns } from "#kernel/attachments/file-columns.ts";
import { fileOf } from "#kernel/attachments/file-columns.ts";
import { ownStorageRefusals } from "#kernel/attachments/own-storage.ts";
import { type Contributors, gather } from "#kernel/contributions/point.ts";
import { Refusal } from "#kernel/declare/errors.ts";
import type { CommandContext } from "#kernel/declare/operation.ts";
import type { HeldBlobs } from "#kernel/files/held-blobs.ts";
import type { ExtensionRow } from "#slices/activities/api.ts";
import { scoresOfWork } from "#slices/grading/api.ts";
import { isLate, windowAt } from "../deadlines/dates.ts";
import { type Deadline, loadDeadline } from "../deadlines/extensions.ts";
import { submissionReceived } from "../events.ts";
import { watchOwners } from "../grading/anonymous-owners.ts";
import { pseudonymKeyOf } from "../grading/pseudonyms.ts";
import { testedAttempts } from "../grading/test-scores.ts";
import { type Sign, writeReceipt } from "../receipts/receipt.ts";
import type { AssignmentsTable, AssignmentsTables, SubmissionsTable } from "../tables.ts";
import { attemptRows, furtherFiles, requireRoomForFiles } from "./attempts.ts";
import { recordWork } from "./facts.ts";
import { hasSeenOthersWork } from "./others-work.ts";
import { type Owner, ownerOf, submissionOf } from "./owners.ts";
import { type Allowance, type SubmissionState, submit } from "./submission.ts";
import type { SubmissionReceipt } from "./submission-schema.ts";
import { takePart } from "./take-part.ts";

/** Reasons to refuse a submission, apart from the kind and size of a file. */
export const submitRefusals = {
  ...ownStorageRefusals,
  already_graded: "failed_precondition",
  attempts_exhausted: "failed_precondition",
  not_open: "failed_precondition",
  closed: "failed_precondition",
  no_group: "failed_precondition",
  seen_others_work: "failed_precondition",
} as const;

/** Reasons to refuse a change of a draft. */
export const openRefusals = {
  not_open: submitRefusals.not_open,
  closed: submitRefusals.closed,
  no_group: submitRefusals.no_group,
  seen_others_work: submitRefusals.seen_others_work,
} as const;

type Context = Pick<
  CommandContext<AssignmentsTables, unknown, unknown>,
  "tx" | "now" | "newId" | "random" | "emit"
> & {
  readonly slices: Contributors;
  readonly blobs: HeldBlobs;
};

/** The state of one student or group in an assignment. */
export interface SubmissionContext extends Deadline {
  readonly assignment: AssignmentsTable;
  readonly owner: Owner;
  readonly hasSeenOthers: boolean;
}

/** Who the person submits as, and which dates apply to them. */
export async function loadSubmissionContext(
  tx: Context["tx"],
  assignment: AssignmentsTable,
  personId: string,
): Promise<SubmissionContext> {
  const owner = await ownerOf(tx, assignment, personId);
  const deadline = await loadDeadline(tx, assignment, owner.key, personId);
  const hasSeenOthers = await hasSeenOthersWork(tx, assignment, { personId, owner }, deadline.extension);
  return { assignment, owner, hasSeenOthers, ...deadline };
}

/** Refuses work before the assignment opens, after it closes for this student, without a group, and after seeing others'. */
export function requireOpen({ owner, dates, hasSeenOthers }: SubmissionContext, now: Time): void {
  const window = windowAt(dates, now);
  if (window === "upcoming")
    throw new Refusal("not_open", "This assignment isn't open yet. Nothing was submitted.");
  if (window === "closed")
    throw new Refusal("closed", "This assignment is closed. If you need more time, ask your instructor.");
  if (owner.lacksGroup)
    throw new Refusal(
      "no_group",
      "You need a group to submit this assignment. See if you can join one under Groups, or ask your instructor.",
    );
  if (hasSeenOthers)
    throw new Refusal(
      "seen_others_work",
      owner.groupId === null
        ? "You've had access to classmates' work for this assignment, so you can't change yours. Your instructor can allow it with an extension."
        : "Someone in your group has had access to another group's work for this assignment, so you can't change yours. Your instructor can allow it with an extension.",
    );
}

export interface Work {
  readonly files: readonly FileColumns[];
  readonly text: string | null;
  /** What the client says about when it was queued offline. */
  readonly queuedAt?: number | undefined;
  /** If staff submit it for the student. Then dates and the number of attempts don't refuse it. */
  readonly staff?: { readonly personId: string; readonly reason: string; readonly receivedAt: number };
}

/** Makes `work` the next attempt. The caller has checked the content; this checks whether it can be submitted now. */
export async function takeAttempt(...attempt: Parameters<typeof addAttempt>): Promise<SubmissionReceipt> {
  const [{ tx }] = attempt;
  const { receipt, changedIds } = await addAttempt(...attempt);
  await recordWork(tx, receipt.assignmentId, changedIds);
  return receipt;
}

/** Like `takeAttempt`, but the caller calls `recordWork` for the `changedIds`. */
export async function addAttempt(
  { tx, now, newId, random, emit, blobs, slices }: Context,
  submitter: SubmissionContext,
  personId: string,
  { files, text, queuedAt, staff }: Work,
  sign: Sign,
): Promise<{ readonly receipt: SubmissionReceipt; readonly changedIds: readonly string[] }> {
  const { assignment, owner, lateAfter } = submitter;
  if (staff === undefined) requireOpen(submitter, now);
  const { personId: submittedBy, receivedAt } = staff ?? { personId, receivedAt: now };
  const [earlier, pseudonymKey] = await Promise.all([
    submissionOf(tx, assignment.id, owner),
    pseudonymKeyOf(tx, assignment.id),
  ]);
  const state = earlier === undefined ? null : await stateOf(tx, earlier);
  const allowance = await allowanceOf({ database: tx, slices }, submitter, earlier);
  const next = submit(state, { ...allowance, ...(staff && { attemptsMax: null, mayFollowGrade: true }) });
  if (earlier !== undefined && files.length > 0) await requireRoomForFiles(tx, assignment, earlier.id);
  const { attempt } = next;
  // Normal ids start with a timestamp, which could reveal whose anonymous submission it is.
  const submissionId = earlier?.id ?? (assignment.anonymous ? uuidv4(random(16)) : newId());
  const keepSections = await watchOwners(tx, assignment, owner, earlier);
  const late = isLate(lateAfter, receivedAt);
  const members = {
    personId,
    memberIds: owner.memberIds,
    isLate: async () => isLate((await loadDeadline(tx, assignment, owner.key)).lateAfter, receivedAt),
  };
  const part =
    owner.groupId === null
      ? null
      : await takePart(tx, { assignmentId: assignment.id, submissionId }, members);
  // Graders find the grade of a group's submission by this student, so it must be one for whom it counts.
  const countedIds = part?.countedIds ?? [personId];
  const moved = {
    student_id: countedIds.find((id) => id === earlier?.student_id) ?? personId,
    attempt,
    withdrawn_at: null,
    version: next.version,
    updated_by: submittedBy,
    updated_at: now,
  };
  if (earlier === undefined)
    await tx
      .insertInto("submissions")
      .values({
        needs_regrading: false,
        id: submissionId,
        course_id: assignment.course_id,
        assignment_id: assignment.id,
        group_id: owner.groupId,
        ...moved,
      })
      .execute();
  else await tx.updateTable("submissions").set(moved).where("id", "=", submissionId).execute();
  await keepSections();

  const textFacts = text === null ? null : factsOfText(text);
  const receipt = writeReceipt(
    {
      submissionId,
      assignmentId: assignment.id,
      assignmentTitle: assignment.title,
      attempt,
      submittedBy,
      receivedAt,
      late,
      files: files.map(fileOf),
      text: textFacts,
    },
    sign,
  );
  const [first, ...further] = files;
  const step = { tx, blobs };
  const ofAttempt = { submission_id: submissionId, attempt };
  await attemptRows.insert(step, {
    queued_at: queuedAt === undefined ? null : Math.min(queuedAt, now),
    ...ofAttempt,
    ...fileColumnsOf(first ?? noFile),
    received_at: receivedAt,
    late,
    submitted_by: submittedBy,
    staff_reason: staff?.reason ?? null,
    staff_submitted_at: staff === undefined ? null : now,
    text_answer: text,
    text_sha256: textFacts?.sha256 ?? null,
    receipt_text: receipt,
    withdrawn_at: null,
  });
  for (const [at, file] of further.entries())
    await furtherFiles.insert(step, { ...ofAttempt, place: at + 2, ...fileColumnsOf(file) });
  if (owner.groupId !== null)
    await tx
      .insertInto("submission_members")
      .values(
        countedIds.map((student_id) => ({
          submission_id: submissionId,
          attempt,
          student_id,
          assignment_id: assignment.id,
        })),
      )
      .execute();
  emit(submissionReceived, {
    assignmentId: assignment.id,
    courseId: assignment.course_id,
    submissionId,
    studentId: personId,
    studentIds: countedIds,
    attempt,
    hidesNames: pseudonymKey !== null,
    sawReceipt: staff === undefined && queuedAt === undefined,
  });
  const shown = {
    submissionId,
    assignmentId: assignment.id,
    attempt,
    fileName: first?.file_name ?? "",
    bytes: first?.bytes ?? 0,
    sha256: first?.sha256 ?? "",
    receivedAt,
    late,
    files: files.map(fileOf),
    textSha256: textFacts?.sha256 ?? null,
    receipt,
  };
  return { receipt: shown, changedIds: part?.changedIds ?? [personId] };
}

const noFile: FileColumns = { file_name: "", media_type: "", bytes: 0, sha256: "" };

function fileColumnsOf({ file_name, media_type, bytes, sha256 }: FileColumns): FileColumns {
  return { file_name, media_type, bytes, sha256 };
}

function factsOfText(text: string) {
  const bytes = Buffer.from(text);
  return { bytes: bytes.length, sha256: createHash("sha256").update(bytes).digest("hex") };
}

/** The state of a submission, with its grade. */
export async function stateOf(tx: Context["tx"], row: SubmissionsTable): Promise<SubmissionState> {
  const grade = await tx
    .selectFrom("grades")
    .select(["attempt", "released_at as releasedAt"])
    .where("submission_id", "=", row.id)
    .orderBy("attempt", "desc")
    .limit(1)
    .executeTakeFirst();
  const scores = await scoresOfWork(tx, grade === undefined ? [] : [row.id]);
  const isFromTests = scores.every(({ source }) => source === "tests");
  const { attempt, version } = row;
  return {
    attempt,
    withdrawn: row.withdrawn_at !== null,
    version,
    grade: grade ? { ...grade, isFromTests } : null,
  };
}

/** How often this student or group can still submit. */
export type OwnAllowance = Allowance & { readonly isLatestTested: boolean };

/** Withdrawing gives an attempt back, unless it has been tested. Otherwise a student could try the tests without a limit. */
export async function allowanceOf(
  school: School,
  { assignment, extension, dates }: SubmissionContext,
  submission: Pick<SubmissionsTable, "id" | "attempt"> | undefined,
): Promise<OwnAllowance> {
  const limits = { attemptsMax: dates.attemptsMax, mayFollowGrade: mayFollowGrade(assignment, extension) };
  if (submission === undefined) return { ...limits, used: 0, isLatestTested: false };
  const attempts = await tablesOf<AssignmentsTables>(school.database)
    .selectFrom("submission_attempts")
    .select(["attempt", "withdrawn_at"])
    .where("submission_id", "=", submission.id)
    .execute();
  const readers = dates.attemptsMax === null ? [] : testedAttempts.of(school.slices);
  const tested = await gather(readers, (read) => read(school.database, submission.id));
  const used = attempts.filter(
    ({ attempt, withdrawn_at }) => withdrawn_at === null || tested.includes(attempt),
  );
  return { ...limits, used: used.length, isLatestTested: tested.includes(submission.attempt) };
}

/** Whether this student or group can submit again after a grade was released. */
export function mayFollowGrade(
  { resubmission }: Pick<AssignmentsTable, "resubmission">,
  extension: ExtensionRow | undefined,
): boolean {
  return resubmission === "after_release" || (extension?.extra_attempts ?? 0) > 0;
}
