/**
 * Which parts of a submission a student may read. Groups change between attempts, so it is only the attempts that the
 * student took part in, and the files that graders returned for those.
 */
import { expressionBuilder, type Kysely } from "kysely";
import type { FeedbackFilesTable } from "../grading/grading-tables.ts";
import type { AssignmentsTables, SubmissionAttemptsTable, SubmissionMembersTable } from "../tables.ts";

export interface Participation {
  ownsAttempt(personId: string, attempt: Pick<SubmissionAttemptsTable, "submission_id" | "attempt">): boolean;
  /** A feedback file is about the attempt that was the latest when the file was added. */
  ownsFeedback(personId: string, file: Pick<FeedbackFilesTable, "submission_id" | "added_at">): boolean;
  /** Their attempts that weren't withdrawn, oldest first. */
  countableAttempts(
    personId: string,
    submissionId: string,
  ): { readonly attempt: number; readonly receivedAt: number }[];
}

/** A member of the group at that time, or the student who submitted alone. */
const participant = expressionBuilder<
  AssignmentsTables & { member: SubmissionMembersTable },
  "member" | "submissions"
>().fn.coalesce("member.student_id", "submissions.student_id");

/** The attempts of these submissions, oldest first, once for each `participant`. */
function attemptsWithMembers(db: Kysely<AssignmentsTables>, submissionIds: readonly string[]) {
  return db
    .selectFrom("submission_attempts as made")
    .innerJoin("submissions", "submissions.id", "made.submission_id")
    .leftJoin("submission_members as member", (join) =>
      join
        .onRef("member.submission_id", "=", "made.submission_id")
        .onRef("member.attempt", "=", "made.attempt"),
    )
    .where("made.submission_id", "in", [...new Set(submissionIds)])
    .orderBy("made.submission_id")
    .orderBy("made.attempt");
}

/** Who took part in each attempt of these submissions. */
export async function loadParticipation(
  db: Kysely<AssignmentsTables>,
  submissionIds: readonly string[],
): Promise<Participation> {
  const rows =
    submissionIds.length === 0
      ? []
      : await attemptsWithMembers(db, submissionIds)
          .select([
            "made.submission_id as submissionId",
            "made.attempt as attempt",
            "made.received_at as receivedAt",
            "made.withdrawn_at as withdrawnAt",
            participant.as("studentId"),
          ])
          .execute();
  const bySubmission = Map.groupBy(rows, ({ submissionId }) => submissionId);
  const ownsAttempt: Participation["ownsAttempt"] = (personId, { submission_id, attempt }) =>
    (bySubmission.get(submission_id) ?? []).some(
      (row) => row.attempt === attempt && row.studentId === personId,
    );
  return {
    ownsAttempt,
    countableAttempts: (personId, submissionId) =>
      (bySubmission.get(submissionId) ?? []).filter(
        (row) => row.studentId === personId && row.withdrawnAt === null,
      ),
    ownsFeedback(personId, { submission_id, added_at }) {
      const latest = bySubmission.get(submission_id)?.findLast(({ receivedAt }) => receivedAt <= added_at);
      return ownsAttempt(personId, { submission_id, attempt: latest?.attempt ?? 1 });
    },
  };
}

/** The attempts of these submissions that the student took part in, oldest first. */
export async function ownAttempts(
  db: Kysely<AssignmentsTables>,
  personId: string,
  submissionIds: readonly string[],
): Promise<SubmissionAttemptsTable[]> {
  if (submissionIds.length === 0) return [];
  return attemptsWithMembers(db, submissionIds).selectAll("made").where(participant, "=", personId).execute();
}
