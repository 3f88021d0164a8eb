/** Who may work on an attempt, and who may look at it. For classmates, it doesn't exist. */
import { hasCome } from "#base/time.ts";
import { withFact } from "#kernel/access/explain-policy.ts";
import {
  allow,
  allowIf,
  both,
  type Decision,
  denyNotFound,
  isPerson,
  type SignedInQuestion,
} from "#kernel/declare/policy.ts";
import { courseRow, type FoundRow, studies, teaches } from "#slices/courses/api.ts";
import { isNewDevice } from "../exams/device.ts";
import { meetsRequirements } from "../exams/requirements.ts";
import { quizRows, takesQuiz } from "../policy.ts";
import type { QuizAttemptsTable, QuizzesTable, QuizzesTables } from "../tables.ts";

/** An attempt as `row`, and its quiz as `parent`. */
export type FoundAttempt = FoundRow<QuizAttemptsTable> & { readonly parent: QuizzesTable };

const attemptRows = quizRows.child({
  table: "quiz_attempts",
  noun: "attempt",
  idField: "attemptId",
  parentId: (row) => row.quiz_id,
});

function attemptRule({ allowsStaff }: { readonly allowsStaff: boolean }) {
  return async ({ row, parent, access }: FoundAttempt, question: SignedInQuestion): Promise<Decision> => {
    const own = isPerson(question.actor, row.student_id) && studies(access);
    // A request can have waited since before the attempt was submitted.
    if (own && !hasCome(row.submitted_at ?? Infinity, question.now))
      return withFact(await meetsRequirements(parent, question), "quiz", parent.id, { own });
    const decision =
      own || teaches(access)
        ? allowIf(own || allowsStaff, "Only the student can work on their attempt.")
        : denyNotFound("attempt");
    return withFact(decision, "quiz", parent.id, { own });
  };
}

/** A student who is where the quiz can be taken. */
export const startsAttempt: typeof takesQuiz = {
  claim: takesQuiz.claim,
  async decide(question) {
    const decision = await takesQuiz.decide(question);
    return decision.allowed
      ? both(decision, await meetsRequirements(decision.found.row, question))
      : decision;
  },
};

/** The student, while they're in the course. */
export const ownsAttempt = attemptRows.policy(
  "is the student of the attempt",
  attemptRule({ allowsStaff: false }),
);

/** The student, and people who teach the course. */
export const seesAttempt = attemptRows.policy(
  "is the student of the attempt, or teaches its course",
  attemptRule({ allowsStaff: true }),
);

/** The same for a file of an answer. */
export const seesAnswerFile = courseRow<QuizzesTables>()({
  table: "quiz_answer_files",
  noun: "file",
  idField: "fileId",
}).policy("uploaded the file, or teaches its course", async ({ row, access }, question) => {
  if (teaches(access)) return allow;
  const decision = await ownsAttempt.decide({ ...question, input: { attemptId: row.attempt_id } });
  if (!decision.allowed) return decision.kind === "not_found" ? denyNotFound("file") : decision;
  const attempt = decision.found.row;
  if (attempt.submitted_at !== null || attempt.device === null) return allow;
  const { origin } = question;
  return allowIf(
    origin === undefined || !isNewDevice(attempt, { origin }),
    "This attempt is open in another tab or on another device. Continue there, or move it here.",
  );
});
