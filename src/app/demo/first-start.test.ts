/** `npm start` as a real process, which is stopped, killed and used while it creates the demo. */
import assert from "node:assert/strict";
import { spawn } from "node:child_process";
import { once } from "node:events";
import { mkdtemp, rename, rm, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterEach, beforeEach, type TestContext, test } from "node:test";
import { setTimeout as sleep } from "node:timers/promises";
import { present } from "#base/assert.ts";
import type { JsonObject } from "#base/json.ts";
import type { InputOf, OperationName, OutputOf } from "../client-types.ts";
import { schoolClient } from "../cluster/school-client.ts";
import { bareEnvironment } from "../testing/environment.ts";
import { untilDemoReady } from "../testing/until-demo-ready.ts";
import { type PersonKey, people } from "./school.ts";
import { termsAround } from "./terms.ts";

const password = "seven quiet otters";
const limit = { timeout: 400_000 };
let folder: string;

beforeEach(async () => {
  folder = await mkdtemp(join(tmpdir(), "lyceum-first-start-"));
});
afterEach(() => rm(folder, { recursive: true, force: true, maxRetries: 5 }));

async function signIn(url: string, who: PersonKey) {
  const session = await schoolClient([url], null)("identity.signIn", { email: people[who].email, password });
  const ask = schoolClient([url], (session as { token: string }).token);
  return async <Name extends OperationName>(name: Name, input: InputOf<Name>) =>
    (await ask(name, input as JsonObject)) as OutputOf<Name>;
}

/** Resolves once the port is open and the admin has signed in. */
async function launch(t: TestContext, command: "start" | "serve", size: "small" | "full") {
  const flags = [
    "--data",
    join(folder, "data"),
    "--web-root",
    import.meta.dirname,
    "--http-port=0",
    "--grpc-port=0",
  ];
  const child = spawn(process.execPath, [join(import.meta.dirname, "../main.ts"), command, ...flags], {
    env: { ...bareEnvironment, LYCEUM_DEMO_PASSWORD: password, LYCEUM_DEMO_SIZE: size },
  });
  const ended = once(child, "close");
  t.after(() => child.kill("SIGKILL"));
  let output = "";
  for (const stream of [child.stdout, child.stderr])
    stream.on("data", (text) => {
      output += text;
    });
  async function until<T>(find: () => Promise<T | undefined>): Promise<T> {
    for (; ; await sleep(100, undefined, { signal: t.signal })) {
      assert.equal(child.exitCode, null, output);
      const found = await find();
      if (found !== undefined) return found;
    }
  }
  const url = await until(async () => /"publicUrl":"([^"]+)"/.exec(output)?.[1]);
  const ask = await signIn(url, "rowan");
  const courses = async () => (await ask("courses.listCourses", { view: "all" })).items;
  return {
    url,
    ask,
    courses,
    untilCourse: (wanted: string) => until(async () => (await courses()).find(({ code }) => code === wanted)),
    async stop(signal: NodeJS.Signals, { hasErrors = false } = {}) {
      child.kill(signal);
      const [status] = await ended;
      assert.equal(output.includes('"level":"error"'), hasErrors, output);
      return status as number | null;
    },
  };
}

/** Does what docs/start.md suggests in the course in slides. */
async function visitLectures(url: string, courseId: string): Promise<void> {
  const [ines, mira] = [await signIn(url, "ines"), await signIn(url, "mira")];
  assert.match(JSON.stringify(await mira("search.search", { courseId, text: "orbit" })), /Newton’s laws/);
  const { topics } = await mira("practice.getStudy", { courseId });
  assert.equal(new Set(topics.flatMap(({ problems }) => problems.map(({ label }) => label))).size, 4);
  const { sheetId } = present((await ines("problems.listSheets", { courseId })).sheets[0], "a sheet");
  const { marks } = await ines("problems.getSheet", { sheetId });
  const solved = marks.filter(
    ({ markId, answer }) => answer !== "" && marks.some(({ solves }) => solves === markId),
  );
  assert.deepEqual(
    solved.map(({ label }) => label),
    ["a", "b", "2", "a", "b", "4"],
  );

  const { total, columns } = await mira("grades.getStudentGrades", { courseId });
  // 30% of 19/20 without her worst homework, 20% of 18/20 in the lab, and 50% of 17/20 in the exam.
  assert.equal(total?.percent, 89);
  const { token } = await mira("identity.signIn", { email: people.mira.email, password });
  const reply = await fetch(`${url}/api/v1/tutor/ask-llm`, {
    method: "POST",
    headers: { authorization: `Bearer ${token}`, "content-type": "application/json" },
    body: JSON.stringify({ courseId, question: "What is my grade?" }),
  });
  assert.match(await reply.text(), /Midterm\*\*: 17 of 20/);
  const examples = (await mira("tutor.listConversations", { courseId })).items.filter(({ title }) =>
    title.startsWith("AI example"),
  );
  assert.equal(examples.length, 2);
  for (const { conversationId } of examples) {
    const { turns } = await mira("tutor.getConversation", { conversationId });
    assert.equal(turns.length, 3);
    for (const { answer, isWithdrawn } of turns) {
      assert(answer.verdict?.isExample && !isWithdrawn);
      assert.equal(answer.explanation.match(/\[\d\]/g)?.length, answer.citations.length);
      for (const { sourceId, path, heading } of answer.citations) {
        const { items } = await mira("search.readPassages", { courseId, sourceId });
        assert(items.some((slide) => slide.path === path && slide.heading === heading));
      }
    }
  }
  const examId = present(
    columns.find(({ title }) => title === "Midterm"),
    "an exam",
  ).columnId;
  const { questions } = await ines("paper-exams.getPaperExamLayout", { examId });
  const answersTo = async (at: number) =>
    (await ines("paper-exams.listPaperAnswers", { examId, questionId: questions[at]?.questionId ?? "" }))
      .answers;
  assert.deepEqual(
    (await answersTo(0)).map(({ points }) => points),
    [4, 0, 4, 4, 4, 4, 0, 4],
    "the boxes were read from the scans",
  );
  for (const { answerId } of (await answersTo(2)).filter(({ points }) => points === null)) {
    const { version, pictures } = await ines("paper-exams.getPaperAnswer", { answerId });
    assert.equal(pictures.length, 1);
    await ines("paper-exams.gradePaperAnswer", { answerId, version });
  }
  assert.deepEqual(await ines("paper-exams.returnPapers", { examId }), { returned: 5, left: 0 });
}

test("the school opens before it's complete, and stopping it halfway loses nothing", limit, async (t) => {
  const began = Date.now();
  const first = await launch(t, "start", "full");
  assert.match(first.url, /^http:\/\/localhost:/, "passkeys need a name");
  assert.equal((await fetch(`${first.url}/readyz`)).status, 200);
  assert.equal((await fetch(`${first.url}/demo/ready`)).status, 503);
  const { courseId, version } = await first.untilCourse("SKY-101");
  await first.ask("courses.updateCourse", { courseId, version, summary: "My own words." });
  await first.stop("SIGKILL");

  const second = await launch(t, "start", "full");
  await second.untilCourse("PY-101");
  assert.equal(await second.stop("SIGINT"), 0);

  const third = await launch(t, "serve", "full");
  await untilDemoReady(third.url);
  const courses = await third.courses();
  assert.equal(courses.find((each) => each.courseId === courseId)?.summary, "My own words.");
  assert.deepEqual(
    courses.map(({ title }) => title).filter((title) => /^(Measuring|Reading|Programming)/.test(title)),
    [
      "Programming with Python",
      "Reading Data Honestly",
      "Measuring the Sky",
      "Measuring the Sky (unfinished)",
    ],
  );
  const terms = [began, Date.now()].flatMap((day) => Object.values(termsAround(day)).map(({ name }) => name));
  for (const { term } of courses) assert(terms.includes(term), term);
  await visitLectures(third.url, (await third.untilCourse("PHY-120")).courseId);
  assert.equal(await third.stop("SIGTERM"), 0);
});

test(
  "if someone deletes a course while it's being added, the others still come, and scripts are told",
  limit,
  async (t) => {
    const school = await launch(t, "start", "small");
    const { courseId } = await school.untilCourse("SKY-101");
    await school.ask("courses.trashCourse", { courseId });
    await assert.rejects(untilDemoReady(school.url), /409 .*"missing":\["Measuring the Sky"\]/);
    assert((await school.courses()).some(({ title }) => title === "Reading Data Honestly"));
    assert.equal(await school.stop("SIGINT"), 0);
  },
);

test("courses that failed because the disk did are added at the next start", limit, async (t) => {
  const [blobs, aside] = [join(folder, "data/blobs"), join(folder, "aside")];
  const first = await launch(t, "start", "small");
  await rename(blobs, aside);
  await writeFile(blobs, "");
  await assert.rejects(untilDemoReady(first.url), /409/);
  await first.stop("SIGKILL", { hasErrors: true });
  await rm(blobs);
  await rename(aside, blobs);

  const second = await launch(t, "start", "small");
  await untilDemoReady(second.url);
  assert.equal(await second.stop("SIGINT"), 0);
});
