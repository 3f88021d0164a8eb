/** A course with 40 skills, in which every student has answered 1,000 quiz questions over 100 days. */
import { type RawBuilder, sql } from "kysely";
import type { DemoCaller } from "#app/demo/demo-caller.ts";
import { dayMs } from "#base/time-units.ts";
import { tablesOf } from "#engines/store/port.ts";

export const admin = "admin@bench.example";
export const student = "student@bench.example";

const skillCount = 40;
const quizCount = 10;
const questionsPerQuiz = 20;
const attemptsPerQuiz = 5;
export const answersPerStudent = quizCount * questionsPerQuiz * attemptsPerQuiz;

/** One student takes each quiz through the operations. The others get copies of those rows, with other results. */
export async function buildLargeClass(caller: DemoCaller, students: number) {
  const call = (operation: string, input: Parameters<DemoCaller["call"]>[2]) =>
    caller.call<Record<string, string>>(admin, operation, input);
  const { courseId = "" } = await call("courses.createCourse", {
    code: "BIG-1",
    title: "Large",
    term: "Bench",
  });
  await caller.addPerson(admin, { name: "Student", email: student });
  await call("courses.enrollPerson", { courseId, email: student, role: "student" });
  const skillIds: string[] = [];
  for (let number = 0; number < skillCount; number++)
    skillIds.push((await call("skills.createSkill", { courseId, title: `Skill ${number}` })).skillId ?? "");
  const quizIds: string[] = [];
  for (let quiz = 0; quiz < quizCount; quiz++) {
    const slots = [];
    for (let number = quiz * questionsPerQuiz; slots.length < questionsPerQuiz; number++) {
      const content = { type: "short_text", text: `Question ${number}`, answers: [{ text: "yes" }] };
      const { itemId = "" } = await call("question-bank.createItem", { courseId, content });
      await call("skills.setTaskSkill", {
        courseId,
        taskId: itemId,
        skillId: skillIds[number % skillCount] ?? "",
      });
      slots.push({ itemId });
    }
    const settings = {
      courseId,
      title: `Quiz ${quiz}`,
      published: true,
      attemptsMax: null,
      reviewAnswers: "after_submit",
      parts: [{ slots }],
    };
    const { quizId = "" } = await call("quizzes.createQuiz", settings);
    await caller.call(student, "quizzes.submitAttempt", await answerQuiz(caller, quizId, questionsPerQuiz));
    quizIds.push(quizId);
  }
  const studentIds = await Promise.all(
    Array.from({ length: 10 }, async (_, lane) => {
      const ids: string[] = [];
      for (let number = lane; number < students; number += 10) {
        const email = `student-${number}@bench.example`;
        await call("identity.addPerson", { name: `Student ${number}`, email, roles: ["student"] });
        ids.push((await call("courses.enrollPerson", { courseId, email, role: "student" })).personId ?? "");
      }
      return ids;
    }),
  );
  // Before the answers exist, so that the daily check of the models is done and isn't measured.
  await caller.kernel.settle();
  for (const studentId of studentIds.flat()) await copyAttempts(caller, studentId);
  return { courseId, quizIds };
}

/** Starts an attempt and answers its first questions. */
export async function answerQuiz(caller: DemoCaller, quizId: string, questions: number) {
  const { attemptId } = await caller.call<{ attemptId: string }>(student, "quizzes.startAttempt", { quizId });
  for (let position = 0; position < questions; position++)
    await caller.call(student, "quizzes.saveAnswer", {
      attemptId,
      position,
      sequence: 1,
      response: { text: "yes" },
    });
  return { attemptId };
}

async function copyAttempts(caller: DemoCaller, studentId: string): Promise<void> {
  const copiedId = (column: string) => sql`${studentId} || copies.value || substr(${sql.ref(column)}, 25)`;
  const changes: Record<string, Record<string, RawBuilder<unknown>>> = {
    quiz_attempts: { id: copiedId("source.id") },
    quiz_answers: {
      id: copiedId("source.id"),
      attempt_id: copiedId("source.attempt_id"),
      fraction: sql`abs(random()) % 10 < 7`,
      saved_at: sql`saved_at - abs(random()) % ${100 * dayMs}`,
    },
  };
  const copies = JSON.stringify([...Array(attemptsPerQuiz).keys()]);
  await caller.kernel.store.write(async ({ database }) => {
    const db = tablesOf<Record<string, object>>(database);
    for (const [table, changed] of Object.entries(changes)) {
      const columns = Object.keys(await db.selectFrom(table).selectAll().limit(1).executeTakeFirstOrThrow());
      const values = columns.map((name) =>
        name === "student_id" ? studentId : (changed[name] ?? sql.ref(`source.${name}`)),
      );
      await sql`insert into ${sql.table(table)} (${sql.join(columns.map((name) => sql.ref(name)))})
        select ${sql.join(values)} from ${sql.table(table)} as source, json_each(${copies}) as copies
        where source.student_id = ${caller.idOf(student)}`.execute(db);
    }
  });
}
