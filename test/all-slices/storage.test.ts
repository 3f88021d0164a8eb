/** No one can fill the disk: every kind of file has a limit, and shows in the storage of its course. */
import assert from "node:assert/strict";
import { after, before, test } from "node:test";
import type { KyselyPlugin } from "kysely";
import { slices } from "#app/slices.ts";
import { present } from "#base/assert.ts";
import type { JsonObject } from "#base/json.ts";
import { tablesOf } from "#engines/store/port.ts";
import type { AnyTables } from "#kernel/attachments/attachments.ts";
import { openTestKernel, type TestKernel } from "#kernel/testing.ts";
import { createAuthenticator } from "#slices/identity/api.ts";
import { buildMatrixSchool, type MatrixSchool } from "./matrix-school.ts";

const anImport = "only for staff, and an import's file isn't kept";
/** Operations that take a file and need no storage limit. */
const limitedOtherwise: Readonly<Record<string, string>> = {
  "assignments.addDraftFile": "a draft holds the files of one attempt",
  "courses.uploadRoster": anImport,
  "grades.uploadGradeImport": anImport,
  "identity.uploadPeopleImport": anImport,
  "paper-exams.uploadHomeworkPages":
    "a student has at most 40 pages in each homework, and the files aren't kept",
  "question-bank.uploadItemImport": anImport,
  "rosters.uploadOneRoster": anImport,
  "course-import.uploadCourseImport":
    "the package isn't kept, and its preview checks the course's limit for the files in it",
  "language-models.setAdapter": "only for admins, and each model has one adapter",
};

let kernel: TestKernel;
let school: MatrixSchool;

before(async () => {
  kernel = await openTestKernel({ slices, authenticator: createAuthenticator });
  school = await buildMatrixSchool(kernel);
});
after(() => kernel.close());

const inputOf = (operation: string) => present(school.inputs[operation], operation)();
const refusing = (code: string) =>
  kernel.kernel.registry.operations
    .filter(({ accepts, refusals }) => accepts === "blob" && code in refusals)
    .map(({ name }) => name);

async function tablesWithFiles(): Promise<string[]> {
  const { value } = await kernel.kernel.store.read((database) =>
    tablesOf(database).introspection.getTables(),
  );
  // Models belong to the whole school.
  const ofSlices = slices
    .flatMap(({ tables }) => Object.keys(tables))
    .filter((name) => name !== "language_model_files");
  return value
    .filter(({ columns }) =>
      ["sha256", "bytes"].every((wanted) => columns.some(({ name }) => name === wanted)),
    )
    .map(({ name }) => name)
    .filter((name) => ofSlices.includes(name));
}

test("every operation that takes a file has the course's limit or the person's", () => {
  const limited = [...refusing("course_storage_full"), ...refusing("own_storage_full")];
  const others = kernel.kernel.registry.operations
    .filter(({ accepts, name }) => accepts === "blob" && !limited.includes(name))
    .map(({ name }) => name);
  assert.deepEqual(others.sort(), Object.keys(limitedOtherwise).sort());
});

test("every table with files counts toward the storage of a course", async () => {
  let queries = "";
  const recorder: KyselyPlugin = {
    transformQuery({ node }) {
      queries += JSON.stringify(node);
      return node;
    },
    transformResult: async ({ result }) => result,
  };
  await kernel.kernel.store.read(async (database) => {
    for (const slice of slices)
      if ("course" in slice)
        await slice.course.bytes(tablesOf(database).withPlugin(recorder) as never, ["any"]);
  });
  const uncounted = (await tablesWithFiles()).filter((table) => !queries.includes(`"${table}"`));
  assert.deepEqual(uncounted, [], "add them to `bytes` in their slice's course-life.ts");
});

test("a student who has used up their storage can't add files, but a classmate can", async () => {
  const tables = await tablesWithFiles();
  await kernel.kernel.store.write(async ({ database }) => {
    for (const table of tables)
      await tablesOf<AnyTables>(database).updateTable(table).set({ bytes: 10_000_000_000 }).execute();
  });
  for (const [who, expected] of [
    ["student", "own_storage_full"],
    ["classmate", "done"],
  ] as const) {
    const { id, token } = present(school.people[who], who);
    const { attemptId } = await kernel.must<{ attemptId: string }>(
      ...([token, "quizzes.startAttempt", inputOf("quizzes.startAttempt")] as const),
    );
    for (const operation of refusing("own_storage_full")) {
      // What staff submit for a student counts toward the student's storage.
      const isByStaff = "studentId" in inputOf(operation);
      const sender = isByStaff ? present(school.people.teacher, "teacher") : { id, token };
      const uploadId = await kernel.upload(`person:${sender.id}`, "more.txt", Buffer.from("One more."));
      const input: JsonObject = { ...inputOf(operation), uploadId, ...(isByStaff && { studentId: id }) };
      const result = await kernel.call(
        sender.token,
        operation,
        "attemptId" in input ? { ...input, attemptId } : input,
      );
      assert.equal("failure" in result ? result.failure.code : "done", expected, `${operation} as ${who}`);
    }
  }
});

test("an admin can raise each of these limits for the whole school", async () => {
  const [admin, student] = [present(school.people.admin, "admin"), present(school.people.student, "student")];
  const { attemptId } = await kernel.must<{ attemptId: string }>(
    student.token,
    "quizzes.startAttempt",
    inputOf("quizzes.startAttempt"),
  );
  for (const [operation, setting] of [
    ["forum.addAttachment", "questionBytesMax"],
    ["tutor.attachFile", "tutorBytesMax"],
    ["quizzes.addAnswerFile", "attemptBytesMax"],
  ] as const) {
    const add = async () => {
      const uploadId = await kernel.upload(`person:${student.id}`, "more.txt", Buffer.from("One more."));
      const input: JsonObject = { ...inputOf(operation), uploadId };
      return kernel.call(student.token, operation, "attemptId" in input ? { ...input, attemptId } : input);
    };
    assert.match(JSON.stringify(await add()), /limit of 1 GB/, operation);
    const { version } = await kernel.must<{ version: number }>(null, "identity.getSchool", {});
    await kernel.must(admin.token, "identity.updateSchool", { version, [setting]: 50_000_000_000 });
    assert("output" in (await add()), operation);
  }
});
