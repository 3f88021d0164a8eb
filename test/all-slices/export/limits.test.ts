/** An export has nothing that its reader may not know, nothing arrives more open than it was, and undoing loses no one's work. */
import assert from "node:assert/strict";
import { after, before, test } from "node:test";
import { slices } from "#app/slices.ts";
import { present } from "#base/assert.ts";
import type { JsonObject } from "#base/json.ts";
import { openTestKernel } from "#kernel/testing.ts";
import type { OwnItem } from "#slices/course-import/formats/cartridge/own-format.ts";
import type { CourseImport, CourseImportLine } from "#slices/course-import/schema.ts";
import { exportedFile, importsInto } from "#slices/course-import/testing/imports.ts";
import { type BuiltCourse, buildCourse, type Persona } from "#slices/courses/fixtures.ts";
import { demoFile } from "./every-part.ts";

type Ids = Record<`${"course" | "groupSet" | "material"}Id`, string>;

let built: BuiltCourse;
let sourceId: string;
let targetId: string;
let imported: CourseImport;
const exported: OwnItem[] = [];

const teach = <Output = Ids>(name: string, input: JsonObject) =>
  built.test.must<Output>(built.people.instructor.token, name, input);
const add = (name: string, input: JsonObject) => teach(name, { courseId: sourceId, ...input });
const imports = () => importsInto({ ...built, course: { courseId: targetId } });
const exportBy = (who: Persona, change: (items: OwnItem[]) => void) =>
  exportedFile(built.test, built.people[who].token, sourceId, change);

async function lineOf(title: string): Promise<CourseImportLine> {
  const input = { importId: imported.importId, limit: 100 };
  const { items } = await teach<{ items: CourseImportLine[] }>("course-import.listCourseImportLines", input);
  return present(
    items.find((line) => line.title === title),
    `there is a line for ${title}`,
  );
}

/** The id of what a line has added, which ends its address. */
const idOf = async (title: string) => (await lineOf(title)).path?.split("/").at(-1) ?? "";

async function addLockedPage(title: string, release: JsonObject): Promise<void> {
  const { materialId } = await add("materials.createPage", { title, text: "Solutions", published: true });
  await teach("materials.setMaterialRelease", { materialId, version: 1, ...release });
}

async function fillSource(): Promise<void> {
  const { student, instructor } = built.people;
  await add("courses.postAnnouncement", {
    title: "Your make-up exam",
    body: "Get well soon.",
    assignTo: { everyoneElse: false, assignees: [{ kind: "student", id: student.id }] },
  });
  await add("tutor.createCourseAnswer", {
    question: "Where is the plan?",
    answer: `[Here](https://old.example/courses/${sourceId}/calendar)`,
  });
  for (const text of ["N0*t", "x+1"])
    await add("question-bank.createItem", {
      title: text,
      content: { type: "math", text: "How many?", answers: [{ text }] },
    });
  await add("forum.startDiscussion", { title: "Vote", body: "Which?", poll: { options: ["This", "That"] } });
  const uploadId = await built.test.upload(
    `person:${instructor.id}`,
    "Sheet.pdf",
    demoFile("motion/problems.pdf"),
  );
  await add("problems.uploadSheet", { uploadId });
  await built.test.kernel.settle();
  await add("paper-exams.createPaperExam", { title: "Final" });
  await add("courses.createSection", { name: "Evening" });
  const { materialId } = await add("materials.createPage", {
    title: "Notes",
    text: "Notes",
    published: true,
  });
  await addLockedPage("After the notes", { after: [{ kind: "material", id: materialId }] });
  const { groupSetId } = await add("courses.createGroupSet", { name: "Teams", groupCount: 1 });
  const { items } = await teach<{ items: { groupId: string }[] }>("courses.listGroups", { groupSetId });
  await addLockedPage("For one team", { groupIds: items.map(({ groupId }) => groupId) });
}

before(async () => {
  built = await buildCourse(await openTestKernel({ slices }));
  sourceId = built.course.courseId;
  await fillSource();
  const file = await exportBy("instructor", (items) => {
    exported.push(...items);
    // One key as 0.4 exported it, and one that can't be read.
    for (const item of items.filter(({ kind }) => kind === "question"))
      Object.assign(
        item,
        JSON.parse(JSON.stringify(item).replace('"text":"x+1"', '"text":"x+("'), (name, value) =>
          name === "variables" ? undefined : value,
        ),
      );
    // As if it required the notes of a live class, which aren't exported.
    const rule = items.flatMap(({ rows }) => rows).find(({ part }) => part === "material_prerequisites");
    Object.assign(present(rule, "the rule").row, { required_id: "01900000-0000-7000-8000-000000000001" });
  });
  const course = { code: "NEW-1", term: "Autumn 2026", title: "New", published: true };
  ({ courseId: targetId } = await teach("courses.createCourse", course));
  await teach("courses.createGroupSet", { courseId: targetId, name: "Teams", groupCount: 1 });
  imported = await imports().apply(await imports().preview(file));
});
after(() => built.test.close());

test("an announcement to one student isn't exported", () => {
  assert.doesNotMatch(JSON.stringify(exported), /make-up|Get well/);
});

test("a teaching assistant gets only the rows of discussions, because others have solutions", async () => {
  assert(exported.some(({ kind }) => kind === "problem_sheet"));
  await exportBy("assistant", (items) =>
    assert.deepEqual(
      items.flatMap(({ rows }) => rows.map(({ part }) => part)),
      ["discussion_settings"],
    ),
  );
});

test("a key that can't be read is refused, and one without its variables is listed for review", async () => {
  assert.equal((await lineOf("x+1")).outcome, "refused");
  const { items } = await teach<{ items: { title: string }[] }>("question-bank.listKeysToReview", {
    courseId: targetId,
  });
  assert.deepEqual(
    items.map(({ title }) => title),
    ["N0*t"],
  );
});

test("a link within the course doesn't lead to the old school", () => {
  assert.doesNotMatch(JSON.stringify(exported), /old\.example/);
});

test("a material whose lock names something that didn't arrive is a draft, and its line says so", async () => {
  for (const title of ["After the notes", "For one team"]) {
    assert.equal((await lineOf(title)).outcome, "degraded", title);
    const material = await teach("materials.getMaterial", { materialId: await idOf(title) });
    assert.partialDeepStrictEqual(material, { state: "draft" }, title);
  }
});

test("problem sheets are added last, after any exam that withholds them", async () => {
  const input = { importId: imported.importId, limit: 100 };
  const { items } = await teach<{ items: CourseImportLine[] }>("course-import.listCourseImportLines", input);
  assert.equal(items.at(-1)?.kind, "problem_sheet");
});

test("undoing keeps a poll with votes, an answer that someone has rewritten, and a section that has work", async () => {
  const { items } = await teach<{ items: { sectionId: string }[] }>("courses.listSections", {
    courseId: targetId,
  });
  const assignTo = { everyoneElse: false, assignees: [{ kind: "section", id: items[0]?.sectionId ?? "" }] };
  await teach("assignments.createAssignment", { courseId: targetId, title: "Later", pointsMax: 5, assignTo });
  const { email, token } = built.people.student;
  await teach("courses.enrollPerson", { courseId: targetId, email, role: "student" });
  await built.test.must(token, "forum.voteInPoll", { threadId: await idOf("Vote"), choices: [0] });
  const courseAnswerId = await idOf("Where is the plan?");
  await teach("tutor.updateCourseAnswer", { courseAnswerId, version: 1, answer: "On the door." });
  await imports().undo(imported);
  assert.match((await lineOf("Vote")).reason ?? "", /voted/);
  assert.match((await lineOf("Where is the plan?")).reason ?? "", /changed it/);
  assert.match((await lineOf("Evening")).reason ?? "", /use it/);
});
