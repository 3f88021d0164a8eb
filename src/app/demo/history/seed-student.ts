/** Plays one student's weeks with the same operations that people use, and moves each result to its day. */
import { present } from "#base/assert.ts";
import { seededRandom } from "#base/random.ts";
import { dayMs, hourMs, minuteMs } from "#base/time-units.ts";
import { tablesOf } from "#engines/store/port.ts";
import type { AssignmentsTables } from "#slices/assignments/tables.ts";
import { saveScore, scoresOfWork } from "#slices/grading/api.ts";
import type { MaterialsTables } from "#slices/materials/tables.ts";
import { sigmoid } from "#slices/predictions/api.ts";
import type { QuizzesTables } from "#slices/quizzes/tables.ts";
import { backdateSubmission } from "../backdate.ts";
import type { DemoCaller } from "../demo-caller.ts";
import { type DemoStudent, harderSkills } from "./class.ts";
import { instructor, type SeededWeek } from "./seed-course.ts";

/** What a student gains with a second attempt, in log-odds. */
const learning = 0.6;

export class SimulatedStudent {
  readonly #caller: DemoCaller;
  readonly #student: DemoStudent;
  readonly #random: () => number;

  /** The same seed gives the same answers in every demo. */
  constructor(caller: DemoCaller, student: DemoStudent, seed: number) {
    const random = seededRandom(seed);
    this.#caller = caller;
    this.#student = student;
    this.#random = () => (random.bytes(1)[0] ?? 0) / 256;
  }

  async study(weeks: readonly SeededWeek[], now: number): Promise<void> {
    const { activeWeeks, late = [], missed = [] } = this.#student;
    for (const [number, week] of weeks.slice(0, activeWeeks).entries()) {
      const readAt = week.startsAt + Math.round(this.#random() * 2 * dayMs);
      await this.#read(week, readAt);
      const secondAt = readAt + Math.round((1 + this.#random() * 2.5) * dayMs);
      const isFlawless = await this.#takeQuiz(week, readAt + hourMs, 0);
      if (!isFlawless) await this.#takeQuiz(week, secondAt, learning);
      const submittedAt =
        week.dueAt + Math.round((late.includes(number) ? 1.5 : -2.5 * this.#random()) * dayMs);
      if (week.dueAt < now && !missed.includes(number)) await this.#submit(week, submittedAt);
    }
  }

  async #read({ materialId }: SeededWeek, at: number): Promise<void> {
    const { email } = this.#student;
    await this.#caller.call(email, "materials.recordReading", { materialId, finished: true });
    await this.#caller.kernel.store.write(({ database }) =>
      tablesOf<MaterialsTables>(database)
        .updateTable("material_readings")
        .set({ opened_at: at, read_at: at })
        .where("material_id", "=", materialId)
        .where("person_id", "=", this.#caller.idOf(email))
        .execute(),
    );
  }

  /** Returns whether all answers were right. */
  async #takeQuiz({ quizId, questions }: SeededWeek, at: number, gain: number): Promise<boolean> {
    const { email } = this.#student;
    const { attemptId } = await this.#caller.call<{ attemptId: string }>(email, "quizzes.startAttempt", {
      quizId,
    });
    const choices = questions.map(({ skill }) =>
      this.#succeeds(skill, gain) ? 0 : 1 + Math.round(this.#random()),
    );
    for (const [position, { item }] of questions.entries()) {
      const option = present(item.content.options[choices[position] ?? 0], "a question has three options");
      const response = { optionIds: [option.id] };
      await this.#caller.call(email, "quizzes.saveAnswer", { attemptId, position, sequence: 1, response });
    }
    await this.#caller.call(email, "quizzes.submitAttempt", { attemptId });
    await this.#caller.kernel.store.write(async ({ database }) => {
      const db = tablesOf<QuizzesTables>(database);
      const times = { started_at: at, submitted_at: at + 10 * minuteMs };
      await db.updateTable("quiz_attempts").set(times).where("id", "=", attemptId).execute();
      await db
        .updateTable("quiz_answers")
        .set({ saved_at: at })
        .where("attempt_id", "=", attemptId)
        .execute();
    });
    return choices.every((choice) => choice === 0);
  }

  async #submit({ assignmentId, criteria, dueAt }: SeededWeek, at: number): Promise<void> {
    const { email, name } = this.#student;
    const uploadId = await this.#caller.upload(email, "solution.txt", `# The program of ${name}\n`);
    const { submissionId } = await this.#caller.call<{ submissionId: string }>(
      email,
      "assignments.submitAssignment",
      {
        assignmentId,
        uploadId,
      },
    );
    await backdateSubmission(this.#caller.kernel, submissionId, { at, dueAt });
    const levels = criteria.map(({ criterionId, title, levels: offered }) => ({
      criterionId,
      levelId:
        offered[Number(this.#succeeds(title, learning)) + Number(this.#succeeds(title, learning))]?.levelId ??
        "",
    }));
    await this.#caller.call(instructor, "assignments.gradeSubmission", {
      submissionId,
      version: 1,
      feedback: "",
      levels,
    });
    await this.#caller.call(instructor, "assignments.releaseGrades", {
      assignmentId,
      submissionIds: [submissionId],
    });
    await this.#caller.kernel.store.write(async ({ database }) => {
      const db = tablesOf<AssignmentsTables>(database);
      const gradedAt = dueAt + 2 * dayMs;
      await db
        .updateTable("submissions")
        .set({ updated_at: gradedAt })
        .where("id", "=", submissionId)
        .execute();
      await db
        .updateTable("grades")
        .set({ graded_at: gradedAt, released_at: gradedAt })
        .where("submission_id", "=", submissionId)
        .execute();
      for (const score of await scoresOfWork(db, [submissionId]))
        await saveScore(db, { ...score, graded_at: gradedAt });
    });
  }

  #succeeds(skill: string, gain: number): boolean {
    return this.#random() < sigmoid(this.#student.ability + gain - (harderSkills[skill] ?? 0));
  }
}
