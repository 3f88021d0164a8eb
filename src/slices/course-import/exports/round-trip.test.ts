/** A course of 200 items is exported, imported into a new school, and compared item by item. */
import assert from "node:assert/strict";
import { buffer } from "node:stream/consumers";
import { type TestContext, test } from "node:test";
import { slices } from "#app/slices.ts";
import type { JsonObject } from "#base/json.ts";
import { seededRandom } from "#base/random.ts";
import { zipStream } from "#engines/blobs/zip-stream.ts";
import type { Archive } from "#kernel/files/archive.ts";
import { openTestKernel } from "#kernel/testing.ts";
import { type BuiltCourse, buildCourse } from "#slices/courses/fixtures.ts";
import { exampleItems } from "#slices/question-bank/fixtures.ts";
import { pixel } from "../fixtures.ts";
import { importsInto, readInProcess } from "../testing/imports.ts";

const used = [
  "identity",
  "courses",
  "activities",
  "materials",
  "grading",
  "assignments",
  "moderation",
  "forum",
  "observers",
  "grades",
  "question-bank",
  "quizzes",
  "course-import",
];

async function openSchool(t: TestContext, seed: number): Promise<BuiltCourse> {
  const kernel = await openTestKernel({
    slices: slices.filter(({ name }) => used.includes(name)),
    random: seededRandom(seed),
  });
  t.after(() => kernel.close());
  return buildCourse(kernel);
}

type Fields = Record<string, string>;
const callerIn =
  ({ test, people }: BuiltCourse) =>
  <Output = Fields>(name: string, input: JsonObject) =>
    test.must<Output>(people.instructor.token, name, input);

/** 10 modules, each with 5 pages, 2 files, 2 links, 2 assignments, 1 quiz, 1 discussion and 6 questions of all 11 types. */
async function fill(school: BuiltCourse): Promise<void> {
  const { courseId } = school.course;
  const call = callerIn(school);
  const add = (name: string, input: JsonObject) => call(name, { courseId, ...input });
  const upload = (name: string, bytes: Buffer) =>
    school.test.upload(`person:${school.people.instructor.id}`, name, bytes);
  const { imageId = "" } = await add("question-bank.addItemImage", {
    uploadId: await upload("a.png", pixel),
  });
  const shared = await add("courses.addCourseImage", { uploadId: await upload("a.png", pixel) });
  // QTI can't say "any equivalent expression". The export's report lists those questions.
  const { math: _math, steps: _steps, ...exportable } = exampleItems(imageId);
  const contents = Object.values(exportable) as JsonObject[];
  let link = "https://sky.example/";
  for (let week = 0; week < 10; week++) {
    const { moduleId = "" } = await add("courses.createModule", {
      title: `Week ${week}: Größe & <sky>`,
      summary: "Look up.",
      published: week < 9,
    });
    const place = (assignmentId = "") => add("materials.placeAssignment", { assignmentId, moduleId });
    for (let at = 0; at < 5; at++) {
      const text = `## Part ${at}\n\nSee [this](${link}), **then** $x^2$. ![Moon](image:course/${shared.imageId})\n\n| a | b |\n| --- | --- |\n| 1 | 2 |`;
      const { materialId } = await add("materials.createPage", {
        moduleId,
        title: `Page ${week}.${at}`,
        text,
        published: at < 4,
      });
      link = `/courses/${courseId}/materials/${materialId}`;
    }
    for (const at of [0, 1]) {
      const number = `${week}.${at}`;
      const uploadId = await upload(`notes ${number} é.txt`, Buffer.from(`Notes ${number}`));
      await add("materials.courseMaterialUpload", {
        moduleId,
        title: `File ${number}`,
        description: "Print it.",
        uploadId,
        published: true,
      });
      const settings = {
        pointsMax: 7.5,
        dueAt: 4_000_000_000_000 + week,
        latePolicy: "fixed",
        latePercent: 10,
        acceptsText: at === 0,
      };
      await place(
        (
          await add("assignments.createAssignment", {
            title: `Assignment ${number}`,
            instructions: `Read [this](${link}).`,
            ...settings,
            published: at === 0,
          })
        ).assignmentId,
      );
      await add("materials.addLink", {
        moduleId,
        title: `Link ${number}`,
        url: `https://sky.example/${number}?a=1&b=2`,
      });
    }
    const slots: JsonObject[] = [];
    for (let at = 0; at < 6; at++) {
      const item = {
        title: `Question ${week}.${at}`,
        category: [`Week ${week}`],
        tags: ["sky"],
        content: contents[(week * 6 + at) % contents.length] ?? {},
      };
      const { itemId = "" } = await add("question-bank.createItem", item);
      if (at < 4) slots.push({ itemId, points: at + 1 });
    }
    slots.push({ draw: { pool: { category: [`Week ${week}`] }, count: 1 } });
    await place(
      (
        await add("quizzes.createQuiz", {
          title: `Quiz ${week}`,
          instructions: "Good luck.",
          timeLimitMinutes: 15,
          parts: [{ title: "All", slots }],
          published: true,
        })
      ).quizId,
    );
    await add("forum.startDiscussion", {
      title: `Discussion ${week}`,
      body: `What about [this](${link})?`,
    });
  }
  await school.test.kernel.settle();
}

/** Each item by its title, as the ordinary reads return it. Ids are replaced by titles, or left out. */
async function describeCourse(school: BuiltCourse): Promise<Map<string, unknown>> {
  const { courseId } = school.course;
  const call = callerIn(school);
  async function all(name: string, input: JsonObject = {}): Promise<Fields[]> {
    const { items, nextCursor } = await call<{ items: Fields[]; nextCursor?: string | null }>(name, {
      courseId,
      ...input,
    });
    return nextCursor ? [...items, ...(await all(name, { cursor: nextCursor }))] : items;
  }
  const found: [title: string, id: string, description: unknown][] = [];
  const { modules } = await call<{ modules: Fields[] }>("courses.getOutline", { courseId });
  for (const [position, module] of modules.entries())
    found.push([module.title ?? "", module.moduleId ?? "", [position, module]]);
  const placed = await all("materials.listPlacedAssignments");
  const placeOf = (id: string) => placed.find(({ assignmentId }) => assignmentId === id);
  for (const material of await all("materials.getCourseContents")) {
    const { title = "", materialId = "", kind } = material;
    const page = kind === "page" ? await call("materials.getPage", { materialId }) : null;
    found.push([title, materialId, [material, page?.text]]);
  }
  for (const { title = "", kind, id = "" } of await all("materials.listActivities")) {
    const reads =
      kind === "quiz" ? ["quizzes.getQuiz", "quizzes.getQuizParts"] : ["assignments.getAssignment"];
    found.push([
      title,
      id,
      [placeOf(id), await Promise.all(reads.map((name) => call(name, { [`${kind}Id`]: id })))],
    ]);
  }
  for (const { title = "", itemId = "" } of await all("question-bank.listItems"))
    found.push([title, itemId, await call("question-bank.getItem", { itemId })]);
  for (const thread of await all("forum.listThreads"))
    found.push([thread.title ?? "", thread.threadId ?? "", thread]);
  const titles = new Map(found.map(([title, id]) => [id, title]));
  const withoutIds = (description: unknown) => {
    const partIds = new Map<string, number>();
    return JSON.stringify(description)
      .replaceAll(/[0-9a-f]{8}-[0-9a-f-]{27}/g, (id) => titles.get(id) ?? "id")
      .replaceAll(/"[0-9a-f]{12}"/g, (id) =>
        String(partIds.get(id) ?? partIds.set(id, partIds.size).size - 1),
      )
      .replaceAll(/image:course\/id/g, "image:id");
  };
  return new Map(found.map(([title, , description]) => [title, JSON.parse(withoutIds(description))]));
}

test("all 200 items arrive in a new school as they were", async (t) => {
  const [from, to] = [await openSchool(t, 1), await openSchool(t, 2)];
  await fill(from);
  const { entries } = await callerIn(from)<Archive>("course-import.exportCourse", {
    courseId: from.course.courseId,
  });
  const zip = (chosen: Archive["entries"]) =>
    buffer(zipStream(from.test.kernel.services.blobs, chosen).stream);

  const { preview, apply } = importsInto(to);
  assert.partialDeepStrictEqual(await apply(await preview(await zip(entries))), {
    total: 200,
    exact: 200,
    added: 200,
  });
  const [before, after] = [await describeCourse(from), await describeCourse(to)];
  assert.deepEqual([before.size, after.size], [200, 200]);
  for (const [title, description] of before) assert.deepEqual(after.get(title), description, title);

  // Other systems only read the standard part.
  const { items } = await readInProcess(await zip(entries.filter(({ path }) => !path.startsWith("lyceum/"))));
  const standard = items.filter(({ kind }) => kind !== "question");
  assert.deepEqual(
    standard.map(({ title }) => title).sort(),
    [...before.keys()].filter((title) => !title.startsWith("Question")).sort(),
  );
  assert.deepEqual(
    items.filter(({ isRefused }) => isRefused),
    [],
  );
  const page = standard.find(({ title }) => title === "Page 3.2");
  assert.match(
    page?.text ?? "",
    /^## Part 2\n\nSee \[this\]\(https:\/\/package\.invalid\/\w{32}\), \*\*then\*\* \$x\^2\$\. !\[Moon\]\(image:/,
  );
  t.diagnostic(
    `${new Set(items.flatMap(({ kind, title }) => (kind === "question" ? title : []))).size} of 60 questions are in the QTI files`,
  );
});
