/** Imports a Canvas export with the real reading process, imports it again, and undoes it, on both engines. */
import assert from "node:assert/strict";
import { test } from "node:test";
import { slices } from "#app/slices.ts";
import type { JsonObject } from "#base/json.ts";
import { onSqlite } from "#engines/store/testing/each-engine.ts";
import { eachCourse } from "#slices/courses/testing.ts";
import { canvasFiles, zipOf } from "../fixtures.ts";
import type { CourseImport, CourseImportLine } from "../schema.ts";
import { importsInto } from "../testing/imports.ts";

const used = [
  "materials",
  "assignments",
  "moderation",
  "forum",
  "observers",
  "grades",
  "question-bank",
  "quizzes",
  "scorm",
  "course-import",
];

eachCourse(
  "importing a course",
  slices.filter(({ name }) => used.includes(name)),
  (built) => {
    const as = <Output>(who: "instructor" | "student", name: string, input: JsonObject) =>
      built().test.must<Output>(built().people[who].token, name, input);
    const titles = async (who: "instructor" | "student", name = "materials.getCourseContents") =>
      (await as<{ items: { title: string }[] }>(who, name, { courseId: built().course.courseId })).items
        .map(({ title }) => title)
        .sort();
    async function linesOf({ importId }: CourseImport) {
      const { items } = await as<{ items: CourseImportLine[] }>(
        "instructor",
        "course-import.listCourseImportLines",
        { importId },
      );
      return Object.fromEntries(
        items.map((line) => [line.title, { ...line, id: line.path?.split("/").at(-1) ?? "" }]),
      );
    }
    let first: CourseImport;

    onSqlite().test("a file that only an assignment links to isn't published before that opens", async () => {
      const exam = await importsInto(built()).preview(
        await zipOf({
          ...canvasFiles,
          "essay/log.html": '<a href="$IMS-CC-FILEBASE$/solutions.txt">The paper</a>',
          "essay/assignment_settings.xml":
            "<assignment><unlock_at>2090-01-01T00:00:00</unlock_at></assignment>",
        }),
      );
      const lines = await linesOf(exam);
      assert.match(String(lines["solutions.txt"]?.notes), /It's a draft/);
      assert.deepEqual(lines["sheet.txt"]?.notes, []);
      await as("instructor", "course-import.cancelCourseImport", { importId: exam.importId });
    });

    test("the preview changes nothing, and applying it adds the course with its links repaired", async () => {
      const { preview, apply } = importsInto(built());
      first = await preview(await zipOf(canvasFiles));
      assert.partialDeepStrictEqual(first, {
        state: "ready",
        format: "canvas",
        title: "Oceans",
        exact: 9,
        degraded: 3,
        refused: 1,
      });
      assert.deepEqual(await titles("instructor"), []);

      assert.partialDeepStrictEqual(await apply(first), { state: "done", added: 12, skipped: 0 });
      const lines = await linesOf(first);
      assert.deepEqual(
        await titles("student"),
        ["Tide tables", "Tides", "sheet.txt"],
        "no one linked to the solutions",
      );
      assert.deepEqual(await titles("student", "materials.listActivities"), ["Tide log", "Tide quiz"]);
      const page = await as<{ text: string; images: { imageId: string }[] }>("student", "materials.getPage", {
        materialId: lines.Tides?.id ?? "",
      });
      assert.equal(
        page.text,
        `## Why\n\n![The Moon](image:${page.images[0]?.imageId})\n\nFill in [the sheet](${lines["sheet.txt"]?.path}), take [the quiz](${lines["Tide quiz"]?.path}), and play the game.`,
      );
      assert.match(lines.Tides?.notes.join() ?? "", /<script>.*"the game" is removed/);
      assert.match(lines["Tide log"]?.notes.join() ?? "", /closing date is before the due date/);
      const assignment = await as("student", "assignments.getAssignment", {
        assignmentId: lines["Tide log"]?.id ?? "",
      });
      assert.match(
        JSON.stringify(assignment),
        new RegExp(`${lines.Tides?.path}.*image:course/.*"pointsMax":12.5`),
      );
      await as("student", "quizzes.startAttempt", { quizId: lines["Tide quiz"]?.id ?? "" });
    });

    onSqlite().test("a second import only adds what is new", async () => {
      const changed = {
        ...canvasFiles,
        "link.xml": String(canvasFiles["link.xml"]).replace("tides.", "new."),
      };
      const second = await importsInto(built()).preview(await zipOf(changed));
      assert.deepEqual([second.present, second.kinds], [12, []]);
      assert.match((await linesOf(second))["Tide tables"]?.notes[0] ?? "", /has changed since/);
    });

    test("one step undoes it, except for what students have worked on", async () => {
      assert.partialDeepStrictEqual(await importsInto(built()).undo(first), { undo: "done", kept: 5 });
      const kept = Object.values(await linesOf(first)).filter(({ status }) => status === "kept");
      assert.deepEqual(
        kept.map(({ kind }) => kind),
        ["question", "question", "question", "module", "quiz"],
      );
      assert.deepEqual(await titles("instructor"), []);
      assert.deepEqual(await titles("instructor", "materials.listActivities"), ["Tide quiz"]);
      assert.deepEqual(await titles("instructor", "forum.listThreads"), []);
    });

    onSqlite().test(
      "a preview from before the undo is refused, and a new one brings back what was removed",
      async () => {
        const { preview, apply } = importsInto(built());
        const { items } = await as<{ items: CourseImport[] }>(
          "instructor",
          "course-import.listCourseImports",
          {
            courseId: built().course.courseId,
          },
        );
        await assert.rejects(apply(items[0] ?? first), /another import has changed the course/);
        const again = await apply(await preview(await zipOf(canvasFiles)), {
          asDrafts: true,
          withoutDates: true,
        });
        assert.deepEqual([again.present, again.added], [5, 7]);
        assert.deepEqual([await titles("student"), (await titles("instructor")).length], [[], 4]);
        const assignmentId = (await linesOf(again))["Tide log"]?.id ?? "";
        assert.match(
          JSON.stringify(await as("instructor", "assignments.getAssignment", { assignmentId })),
          /"dueAt":null/,
        );
      },
    );
  },
);
