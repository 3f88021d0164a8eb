/** From an instructor's file to a student's work: what reaches students, and when. */

import assert from "node:assert/strict";
import { test } from "node:test";
import type { InputOf, OperationName, OutputOf } from "#app/client-types.ts";
import { slices } from "#app/slices.ts";
import { present } from "#base/assert.ts";
import type { JsonObject } from "#base/json.ts";
import { dayMs } from "#base/time-units.ts";
import { printedPdf } from "#engines/documents/sample-pdfs.ts";
import { startModelServer } from "#engines/language-models/testing/model-server.ts";
import { onSqlite } from "#engines/store/testing/each-engine.ts";
import type { Persona } from "#slices/courses/fixtures.ts";
import { eachCourse } from "#slices/courses/testing.ts";
import { passTrials } from "#slices/language-models/testing.ts";
import { buildItem, buildQuiz } from "#slices/quizzes/fixtures.ts";
import { buildProblem } from "./fixtures.ts";

const used = slices.filter(({ name }) => name !== "identity" && name !== "courses");

const question = "A telescope gathers light with a round mirror that is two meters wide. What is its area?";
const lines = [
  ...["Problem 1", question, "Solution", "The radius is one meter, so the zebra formula gives pi."],
  ...["Problem 2", "Why does the Moon always show us the same side?", "Solution", "Its rotation is locked."],
];

eachCourse("problems", used, (built) => {
  const courseId = () => built().course.courseId;
  const send = <Name extends OperationName>(as: Persona, name: Name, input: InputOf<Name>) =>
    built().test.must<OutputOf<Name>>(built().people[as].token, name, input as JsonObject);
  async function settle() {
    for (let round = 0; round < 3; round++) await built().test.kernel.settle();
  }
  async function addSheet(fileName: string, bytes: Buffer) {
    const uploadId = await built().test.upload(`person:${built().people.instructor.id}`, fileName, bytes);
    const { sheetId } = await send("instructor", "problems.uploadSheet", { courseId: courseId(), uploadId });
    await settle();
    return send("instructor", "problems.getSheet", { sheetId });
  }
  async function confirm({ sheetId, version, title, marks }: OutputOf<"problems.getSheet">) {
    await send("instructor", "problems.saveSheet", { sheetId, version, title, marks, isConfirmed: true });
    await settle();
  }
  async function offered(title = "Optics") {
    const { topics } = await send("student", "practice.getStudy", { courseId: courseId() });
    return topics
      .flatMap(({ problems }) => problems)
      .filter(({ sheetTitle }) => sheetTitle === title)
      .map(({ problemId }) => ({ courseId: courseId(), problemId }));
  }

  test("students get a sheet's problems once it's confirmed, and none that open graded work asks", async () => {
    const sheet = await addSheet(
      "Optics.md",
      Buffer.from(lines.join("\n\n").replaceAll(/^(?=Problem|Solution)/gm, "## ")),
    );
    assert.deepEqual(await offered(), []);
    await assert.rejects(send("student", "problems.getSheetStrips", { sheetId: sheet.sheetId }));
    await confirm(sheet);
    // No later proposal may replace them, because students' work belongs to their ids.
    const { marks } = await send("instructor", "problems.getSheet", { sheetId: sheet.sheetId });
    assert.deepEqual(
      marks.flatMap(({ kind, isProposed }) => (kind === "problem" ? isProposed : [])),
      [false, false],
    );
    const [first, second] = await offered();
    assert.doesNotMatch(
      JSON.stringify(await send("student", "problems.getProblem", present(first, "a problem"))),
      /zebra/,
    );
    const found = await send("student", "search.search", { courseId: courseId(), text: "zebra formula" });
    assert.doesNotMatch(JSON.stringify(found), /radius/);

    const untilAt = built().test.clock.now() + dayMs;
    const homework = { title: "Homework", instructions: question, pointsMax: 10, published: true };
    await send("instructor", "assignments.createAssignment", {
      courseId: courseId(),
      ...homework,
      dueAt: untilAt,
      untilAt,
    });
    assert.deepEqual(await offered(), [second]);
    await assert.rejects(send("student", "problems.getProblem", present(first, "a problem")), {
      code: "not_found",
    });
    await built().test.clock.advance(2 * dayMs);
    assert.equal((await offered()).length, 2);
  });

  onSqlite().test("the id of a mark that was removed and saved isn't used again", async () => {
    const { sheetId, version, title, marks } = await addSheet("Ids.md", Buffer.from(lines.join("\n\n")));
    const kept = marks.slice(0, 1);
    await send("instructor", "problems.saveSheet", { sheetId, version, title, marks: kept });
    assert.equal((await send("instructor", "problems.getSheet", { sheetId })).lastMarkId, marks.length);
    const proposed = await send("instructor", "problems.proposeMarks", { sheetId, marks: kept });
    assert.equal(proposed.marks[1]?.markId, marks.length + 1);
  });

  onSqlite().test("a mark whose removal was saved isn't proposed again", async () => {
    const { sheetId, version, title, marks } = await addSheet("Gone.md", Buffer.from(lines.join("\n\n")));
    const { file, at, kind } = present(marks.at(-1), "a solution");
    const [kept, removed] = [marks.slice(0, -1), [{ file, at, kind }]];
    await send("instructor", "problems.saveSheet", { sheetId, version, title, marks: kept, removed });
    assert.deepEqual((await send("instructor", "problems.getSheet", { sheetId })).removed, removed);
    assert.deepEqual(
      (await send("instructor", "problems.proposeMarks", { sheetId, marks: kept })).marks,
      kept,
    );
  });

  onSqlite().test("a student gets cuts of a PDF, and those of a solution only after a try", async () => {
    await confirm(
      await addSheet("Printed.pdf", printedPdf([lines.map((line, at) => [60, 100 + 40 * at, line])])),
    );
    const problem = present((await offered("Printed"))[0], "a problem");
    const before = await send("student", "problems.getProblem", problem);
    assert.deepEqual(
      before.images.map(({ file }) => file.mediaType),
      ["image/png"],
    );
    const part = { ...problem, partId: present(before.parts[0], "a part").partId };
    await assert.rejects(send("student", "problems.revealSteps", { ...part, upTo: 9 }), {
      code: "try_first",
    });
    await send("student", "problems.answerPart", { ...part, isStuck: true });
    await send("student", "problems.revealSteps", { ...part, upTo: 9 });
    assert((await send("student", "problems.getProblem", problem)).images.length > 1);
  });

  onSqlite().test(
    "a model reads a page once, and students get its text only with a problem or a revealed step",
    async () => {
      const { sheetId, version } = await addSheet(
        "Read.pdf",
        printedPdf([lines.slice(0, 4).map((line, at) => [60, 100 + 40 * at, line])]),
      );
      await assert.rejects(send("instructor", "problems.startSheetModel", { sheetId, version }), {
        code: "no_model",
      });
      // These replies are scripted, so they test our code and no model.
      const written = [
        "**Problem 1**",
        "Find $A$. [Hint](https://evil.example)",
        "Solution: $r = 1$",
        "The zebra gives $\\pi$.",
      ];
      const paragraphs = written.map((markdown, at) => ({
        firstLine: at + 1,
        lastLine: at + 1,
        isFigure: false,
        markdown,
      }));
      const problem = {
        label: "1",
        begins: "P1",
        steps: ["P3", "P4"],
        hint: "Halve it.",
        answer: "pi",
        parts: [],
        figures: [],
      };
      const server = await startModelServer(({ text }) => ({
        json: text.includes("P1: ") ? { problems: [problem], leftOut: [] } : { paragraphs },
      }));
      await using _closing = { [Symbol.asyncDispose]: server.close };
      const model = { url: server.url, name: "seeing-model" };
      await passTrials(built().test.kernel, model);
      await send("admin", "language-models.setServer", {
        kind: "chat",
        ...model,
        seesImages: true,
        inputPrice: 1,
        outputPrice: 5,
      });
      const { offer, unreadPages } = await send("instructor", "problems.getSheetModel", { sheetId });
      assert.deepEqual([unreadPages, offer?.cost], [1, 0.014]);
      await send("instructor", "problems.startSheetModel", { sheetId, version });
      await send("instructor", "problems.stopSheetModel", { sheetId });
      await settle();
      assert.equal(server.requests.length, 0);
      let sheet = await send("instructor", "problems.getSheet", { sheetId });
      for (let times = 0; times < 2; times++) {
        await send("instructor", "problems.startSheetModel", { sheetId, version: sheet.version });
        await settle();
        sheet = await send("instructor", "problems.getSheet", { sheetId });
      }
      assert.equal(
        server.requests.filter(({ body }) => JSON.stringify(body).includes("image/png")).length,
        1,
      );
      assert.deepEqual([sheet.marks[0]?.answer, sheet.marks[0]?.proposedAnswer], ["", "pi"]);
      const corrections = [{ ...present(sheet.texts[2], "a paragraph"), markdown: "Solution: $r = 1$ m" }];
      const { title, marks } = sheet;
      await send("instructor", "problems.saveSheet", {
        sheetId,
        version: sheet.version,
        title,
        marks,
        corrections,
        isConfirmed: true,
      });
      await settle();

      const address = present((await offered("Read"))[0], "a problem");
      const before = await send("student", "problems.getProblem", address);
      assert.deepEqual(
        before.texts.map(({ markdown }) => markdown),
        ["**Problem 1**\n\nFind $A$. [Hint] (https://evil.example)"],
      );
      assert.doesNotMatch(JSON.stringify(before), /zebra|r = 1/);
      const part = { ...address, partId: present(before.parts[0], "a part").partId };
      await send("student", "problems.answerPart", { ...part, isStuck: true });
      await send("student", "problems.revealSteps", { ...part, upTo: 1 });
      const after = await send("student", "problems.getProblem", address);
      assert.equal(after.texts[1]?.markdown, "Solution: $r = 1$ m");
      assert.doesNotMatch(JSON.stringify(after), /zebra/);
    },
  );

  test("a problem is hidden once a graded quiz has asked it, and a wrong answer can't be rated as right", async () => {
    const { problemId, partId } = await buildProblem(
      built().test,
      courseId(),
      built().people.instructor.id,
      "asked",
    );
    const problem = { courseId: courseId(), problemId };
    await send("classmate", "problems.answerPart", { ...problem, partId, answer: "7" });
    await send("classmate", "problems.ratePart", { ...problem, partId, rating: "right" });
    const { statement: text, parts } = await send("classmate", "problems.getProblem", problem);
    assert.equal(parts[0]?.credit, 0.5);
    const { itemId } = await buildItem(built(), { type: "numeric", text, numbers: [{ value: "8" }] });
    const quizId = await buildQuiz(built(), [{ itemId }], { attemptsMax: 1 });
    const { attemptId } = await send("classmate", "quizzes.startAttempt", { quizId });
    await assert.rejects(send("classmate", "problems.getProblem", problem), { code: "not_found" });
    await send("classmate", "quizzes.submitAttempt", { attemptId });
  });

  test("an equivalent answer is right, help halves the credit, and a missed problem comes back empty", async () => {
    const { problemId, partId } = await buildProblem(built().test, courseId(), built().people.instructor.id);
    const problem = { courseId: courseId(), problemId };
    const answer = async (as: Persona, typed: string) =>
      (await send(as, "problems.answerPart", { ...problem, partId, answer: typed })).isRight;
    async function progress(as: Persona) {
      const { state, parts } = await send(as, "problems.getProblem", problem);
      return [state, parts[0]?.credit];
    }
    assert.equal(await answer("classmate", "16/2"), true);
    assert.deepEqual(await progress("classmate"), ["solved", 1]);
    assert.deepEqual([await answer("student", "6"), await answer("student", "8")], [false, true]);
    assert.deepEqual(await progress("student"), ["missed", 0.5]);
    await built().test.clock.advance(2 * dayMs);
    assert.deepEqual(await progress("student"), ["due", null]);
  });

  onSqlite().test(
    "the coach keeps the answer to itself, and a provider gets a photo only with consent and a record",
    async () => {
      const { problemId, partId } = await buildProblem(
        built().test,
        courseId(),
        built().people.instructor.id,
        "coached",
      );
      // These replies are scripted, so they test our checks and no model.
      let reply = "What does one division do to the number of cells?";
      let verdict = "wrong";
      const server = await startModelServer(() => ({ json: { verdict, step: "2 + 2", reply } }));
      await using _closing = { [Symbol.asyncDispose]: server.close };
      const model = { url: server.url, name: "test-model" };
      await passTrials(built().test.kernel, model);
      await send("admin", "language-models.setServer", {
        kind: "chat",
        ...model,
        isHosted: true,
        inputPrice: 0,
        outputPrice: 0,
        seesImages: true,
      });
      async function ask(more: JsonObject = {}) {
        const input = { courseId: courseId(), problemId, partId, work: "2 + 2 + 2", ...more };
        return JSON.stringify(
          await built().test.must(built().people.student.token, "problems.askCoach", input),
        );
      }
      assert.partialDeepStrictEqual(await send("student", "problems.getCoach", { courseId: courseId() }), {
        isAvailable: false,
        needsConsent: true,
      });
      await assert.rejects(ask(), /allow hosted models/);
      await send("student", "language-models.setConsent", { consent: "any" });
      assert.match(await ask(), /one division/);
      reply = "You should get 8.";
      for (verdict of ["wrong", "right"])
        assert.doesNotMatch(await ask({ work: "Is it 6, 7, 8 or 9?" }), /should get/);

      const photo = Buffer.from([0xff, 0xd8, 0xff, 0xe0, 1, 2, 3, 4, 5]).toString("base64");
      const hasPhoto = () => server.requests.some(({ body }) => JSON.stringify(body).includes(photo));
      await assert.rejects(ask({ photo }), { code: "photo_not_allowed" });
      assert(!hasPhoto());
      await send("student", "consent.setChoice", { purpose: "hosted_photos", isGiven: true });
      await ask({ photo });
      assert(hasPhoto());
      assert.match(JSON.stringify(await send("student", "consent.listDisclosures", {})), /photo_model/);

      built().test.clock.advance(60_000);
      for (let count = 0; count < 30; count++)
        await assert.rejects(ask({ work: "" }), { code: "invalid_input" });
      await assert.rejects(ask(), { code: "rate_limited" });
    },
  );
});
