/**
 * `count` students behind one address take a timed quiz on three nodes, while the leader is killed twice. Then every
 * node must have exactly the answers that were acknowledged, and the points that they add up to. Half of the students
 * never submit, and keep answering until the server says that the time is up.
 */
import assert from "node:assert/strict";
import { setTimeout as sleep } from "node:timers/promises";
import { seededRandom } from "#base/random.ts";
import { quantile } from "../../bench/cluster/figures.ts";
import { type QuizSchool, until, withQuizSchool } from "./quiz/school.ts";
import { Student } from "./quiz/student.ts";
import type { ProofOptions } from "./run.ts";

/** Starting and restarting nodes takes too long for the samples in CI. `prove -- quiz --sample` still runs a small one. */
export const hasSample = false;

const questionCount = 40;
const password = "open sesame";

export function prove({ count, seed, print }: ProofOptions): Promise<void> {
  return withQuizSchool({ studentCount: count, shared: { "embedding-model": "off" } }, async (school) => {
    const random = seededRandom(seed);
    const chance = () => (random.bytes(1)[0] ?? 0) / 256;
    // 500 students start within 30 seconds, and each answers every 10 seconds.
    const phaseMs = Math.max(300, count * 60);
    const thinkMs = Math.max(1_000, count * 20);
    const quizId = await createQuiz(school);
    const students = school.students.map(({ token }, at) => new Student(school.urls, token, at));
    const outages: { from: number; to: number }[] = [];
    let closesAt = Infinity;

    async function work(student: Student, submits: boolean) {
      while (student.hasQuestions && !(submits && closesAt < Infinity)) {
        await sleep(2 * thinkMs * chance());
        if (!(await student.answer(chance() < 0.7))) return;
        const last = student.acknowledged.at(-1)?.answer;
        if (last === undefined || chance() > 0.1) continue;
        assert.equal(await student.save(last), "saved", "a repeated answer was refused");
        assert.match(
          await student.save({ ...last, sequence: 1, response: { text: "0" } }),
          /outdated|time_up/,
        );
      }
      if (submits) await student.submit();
    }

    async function disturb() {
      for (const _ of [1, 2]) {
        await sleep(phaseMs);
        const leader = await school.leader();
        const from = performance.now();
        await school.kill(leader);
        await until("answers are saved again", async () =>
          students.some(({ acknowledged }) => acknowledged.some(({ at }) => at > from)),
        );
        outages.push({ from, to: performance.now() });
        await school.restart(leader);
      }
      closesAt = Date.now() + 3 * thinkMs;
      await school.as(school.instructor)("quizzes.updateQuiz", { quizId, version: 1, closesAt });
    }

    try {
      await Promise.all(
        students.map((student) => sleep(phaseMs * chance()).then(() => student.start(quizId, password))),
      );
      await Promise.all([disturb(), ...students.map((student, at) => work(student, at % 2 === 0))]);
      const byDeadline = await verify(school, students);
      const all = students.flatMap(({ acknowledged }) => acknowledged);
      const calm = all.filter(({ at, ms }) => outages.every(({ from, to }) => at + ms < from || at > to));
      print(
        `${count} students, ${all.length} acknowledged answers: each counted once on all 3 nodes, and no others`,
      );
      print(
        `the leader was killed twice; saving resumed within ${outages.map(({ from, to }) => Math.round(to - from)).join(" and ")} ms`,
      );
      print(
        `${students.reduce((sum, { resent }) => sum + resent, 0)} requests were sent again; ${byDeadline} attempts were submitted by the deadline`,
      );
      print(`all answers: ${timesOf(all)}`);
      print(`the ${calm.length} outside the elections: ${timesOf(calm)}`);
    } finally {
      for (const student of students) student.close();
    }
  });
}

async function createQuiz({ as, instructor, courseId }: QuizSchool): Promise<string> {
  const teach = as(instructor);
  for (let number = 1; number <= questionCount + 10; number++)
    await teach("question-bank.createItem", {
      courseId,
      content: {
        type: "numeric",
        text: `What is {{a}} + ${number}?`,
        parameters: [{ name: "a", min: 1, max: 900 }],
        numbers: [{ value: `a + ${number}` }],
      },
    });
  const parts = [{ slots: [{ draw: { pool: {}, count: questionCount } }] }];
  const quiz = {
    courseId,
    title: "Sums",
    timeLimitMinutes: 30,
    attemptsMax: 2,
    reviewAnswers: "after_submit" as const,
    password,
    published: true,
    parts,
  };
  return (await teach("quizzes.createQuiz", quiz)).quizId;
}

/** Compares each node with what the students were told. Returns how many attempts ran out of time. */
async function verify({ urls }: QuizSchool, students: readonly Student[]): Promise<number> {
  let byDeadline = 0;
  for (const student of students) {
    const reviews = await Promise.all(urls.map((url) => student.reviewAt(url)));
    for (const { questions, points } of reviews) {
      assert.deepEqual(
        questions.flatMap(({ position, response }) => (response === null ? [] : [[position, response.text]])),
        student.acknowledged.map(({ answer }) => [answer.position, answer.response.text]),
      );
      assert.equal(points, student.acknowledged.filter(({ isCorrect }) => isCorrect).length);
    }
    if (reviews[0]?.ranOutOfTime) byDeadline++;
    // The first state, the new closing date, the end of the time and the submission, but no answer.
    assert(
      student.heard.length >= 1 && student.heard.length <= 4,
      `a page had ${student.heard.length} live updates`,
    );
  }
  return byDeadline;
}

function timesOf(answers: readonly { readonly ms: number }[]): string {
  const at = (share: number) =>
    `${quantile(
      answers.map(({ ms }) => ms),
      share,
    ).toFixed(0)} ms`;
  return `p50 ${at(0.5)}, p99 ${at(0.99)}, slowest ${at(1)}`;
}
