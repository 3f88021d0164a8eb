/** What a student is pointed to under a question of their returned paper. */
import assert from "node:assert/strict";
import { test } from "node:test";
import { slices } from "#app/slices.ts";
import { eachCourse } from "#slices/courses/testing.ts";
import { buildProblem } from "#slices/problems/fixtures.ts";
import { buildPaper } from "../fixtures.ts";
import { examCalls } from "../testing.ts";

const used = slices.filter(({ name }) => name !== "identity" && name !== "courses");

eachCourse(
  "practice after a paper exam",
  used,
  (built) => {
    const { courseId, idOf, send, settle, build, refusedWith } = examCalls(built);
    const teacher = <Output>(name: string, input: object) =>
      built().test.must<Output>(built().people.instructor.token, name, { ...input });
    const text = "How many cells are there after a cell divides five times?";

    async function graded(about: string) {
      const question = await build({ text: about });
      const { answerId } = await buildPaper(built().test, question.examId, idOf("student"));
      await send("instructor", "gradePaperAnswer", { answerId, version: 1, points: 4 });
      return question;
    }

    test("a returned question leads to what teaches it and to a problem, if the student can open those", async () => {
      const { sheetId, problemId } = await buildProblem(built().test, courseId(), idOf("instructor"));
      const body = "Each time a cell divides, the number of cells doubles. After five times there are 32.";
      const { materialId } = await teacher<{ materialId: string }>("materials.createPage", {
        courseId: courseId(),
        title: "Mitosis",
        text: body,
        published: true,
      });
      const question = await graded(text);
      const find = (who: "student" | "classmate" = "student") => send(who, "findPaperPractice", question);
      await assert.rejects(find(), refusedWith("doesn't exist"));
      await send("instructor", "returnPapers", { examId: question.examId });
      await settle();
      await assert.rejects(find("classmate"), refusedWith("doesn't exist"));
      const { passage, problem } = await find();
      assert.equal(passage?.materialId, materialId);
      assert.ok(problem?.path.endsWith(problemId));

      const unrelated = await graded("Name the many causes of the French Revolution.");
      await send("instructor", "returnPapers", { examId: unrelated.examId });
      assert.deepEqual(await send("student", "findPaperPractice", unrelated), {
        passage: null,
        problem: null,
      });

      await teacher("problems.setSheetRemoved", { sheetId, isRemoved: true });
      await teacher("materials.updateMaterial", { materialId, version: 1, published: false });
      assert.deepEqual(await find(), { passage: null, problem: null });
    });
  },
  { isLong: true },
);
