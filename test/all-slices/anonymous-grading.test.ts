/**
 * Anonymous grading only works if no answer to a grader reveals whose work is whose. So we create the same school
 * twice, and in the second one, two students have swapped their work. The grader calls every operation in both, also
 * while viewing the course as one of the students. Every answer must be the same. If one differs in an id, a time or an
 * order, it links a person to a pseudonym. New operations are included automatically, with their input for the matrix.
 *
 * Everything else about the two differs in ways that graders know: one has more time, another attempt and a larger group.
 * They also submit at different times, because graders can find out when someone was active.
 */
import assert from "node:assert/strict";
import { after, before, test } from "node:test";
import { slices } from "#app/slices.ts";
import type { JsonObject } from "#base/json.ts";
import { seededRandom } from "#base/random.ts";
import { dayMs, minuteMs } from "#base/time-units.ts";
import { tablesOf } from "#engines/store/port.ts";
import type { RegisteredOperation } from "#kernel/run/registry.ts";
import { openTestKernel, type TestKernel } from "#kernel/testing.ts";
import type { AssignmentsTables } from "#slices/assignments/tables.ts";
import { newPseudonymKey, pseudonymOf } from "#slices/grading/api.ts";
import { createAuthenticator } from "#slices/identity/api.ts";
import type { BuiltPerson } from "#slices/identity/fixtures.ts";
import { buildMatrixSchool, type MatrixSchool } from "./matrix-school.ts";

/** These end what we look at, or show the names because someone asks for that. */
const endings = new Set([
  "assignments.showNames",
  "assignments.releaseGrades",
  "courses.archiveCourse",
  "courses.trashCourse",
  "courses.unpublishCourse",
  "identity.mergePeople",
  "identity.erasePerson",
  "identity.setPersonActive",
  "identity.logout",
  "ai-grading.cancelStep",
]);

/** An anonymous assignment with the work of two students or two groups. */
interface Scene {
  readonly ids: Readonly<
    Record<"assignmentId" | "submissionId" | "otherId" | "regradeRequestId" | "taskId", string>
  >;
  /** How the owners of the first and the second submission appear in answers. */
  readonly disguises: readonly (readonly [shown: string, known: string])[];
}

interface World {
  readonly kernel: TestKernel;
  readonly school: MatrixSchool;
  readonly scenes: readonly Scene[];
  /** The ids so far, numbered in order of appearance. */
  readonly known: Map<string, number>;
}

/** A school with anonymous work. With `swapped`, the two students have each other's. */
async function openWorld(swapped: boolean): Promise<World> {
  const usual = seededRandom(1);
  let source = usual;
  const random = { bytes: (count: number) => source.bytes(count) };
  const kernel = await openTestKernel({ slices, authenticator: createAuthenticator, random });
  const school = await buildMatrixSchool(kernel);
  const { teacher, student, classmate, outsider: friend } = people(school);
  const courseId = idIn(school, "courses.getCourse", "courseId");
  const make = async (by: BuiltPerson, operation: string, field: string, input: JsonObject) =>
    String((await kernel.must<JsonObject>(by.token, operation, input))[field]);

  const taskOf = (workId: string) => make(teacher, "ai-grading.openTask", "taskId", { courseId, workId });
  const submit = async (author: BuiltPerson, assignmentId: string, text: string) => {
    const bytes = new TextEncoder().encode(text);
    const uploadId = await kernel.upload(`person:${author.id}`, `work of ${author.name}.txt`, bytes);
    const delay = author === student ? 0 : minuteMs / 2;
    kernel.clock.advance(delay);
    const id = await make(author, "assignments.submitAssignment", "submissionId", { assignmentId, uploadId });
    kernel.clock.advance(minuteMs / 2 - delay);
    return id;
  };
  await kernel.must(teacher.token, "courses.enrollPerson", {
    courseId,
    email: friend.email,
    role: "student",
  });

  const groupSetId = await make(teacher, "courses.createGroupSet", "groupSetId", {
    ...{ courseId, name: "Solo", groupCount: 2 },
  });
  const { items: groups } = await kernel.must<{ items: { groupId: string }[] }>(
    teacher.token,
    "courses.listGroups",
    { groupSetId },
  );
  const [mine = "", theirs = ""] = groups.map(({ groupId }) => groupId);
  // The school comes with a mute, which would keep them from writing for their group.
  await kernel.must(teacher.token, "chat.muteStudent", { courseId, personId: classmate.id, isMuted: false });
  const groupOf = { [student.id]: mine, [friend.id]: mine, [classmate.id]: theirs };
  for (const [personId, groupId] of Object.entries(groupOf))
    await kernel.must(teacher.token, "courses.setGroupOfPerson", { groupSetId, personId, groupId });

  const authors = swapped ? [classmate, student] : [student, classmate];
  const scenes: Scene[] = [];
  for (const submits of ["students", "groups"]) {
    const ofGroups = submits === "groups";
    const assignmentId = await make(teacher, "assignments.createAssignment", "assignmentId", {
      ...{ courseId, title: "Anonymous", pointsMax: 10, published: true, isAnonymous: true },
      ...{ dueAt: kernel.clock.now() + minuteMs, latePolicy: "per_day", latePercent: 10 },
      attemptsMax: 1,
      groupSetId: ofGroups ? groupSetId : null,
    });
    await kernel.must(teacher.token, "activities.setExtension", {
      ...{
        courseId,
        activityId: assignmentId,
        dueAt: kernel.clock.now() + 9 * minuteMs,
        extraAttempts: 1,
        reason: "Ill.",
      },
      ...(ofGroups ? { groupId: mine } : { studentId: student.id }),
    });
    // A group's pseudonym comes from its submission, so it's the same in both schools.
    const disguises = await disguise(kernel, assignmentId, ofGroups ? [] : [...authors, friend]);
    const ids: string[] = [];
    for (const [at, author] of authors.entries()) {
      // Both are late by the general date. Only the student with the extension is on time.
      kernel.clock.advance((at + 2) * minuteMs);
      // Lists are sorted by the random ids of submissions, so each one gets the same id in both schools.
      source = seededRandom(100 + 2 * scenes.length + at);
      if (author === student) await submit(author, assignmentId, "A first try.");
      else kernel.clock.advance(minuteMs / 2);
      ids.push(await submit(author, assignmentId, `This is piece ${at}.`));
      source = usual;
    }
    const [submissionId = "", otherId = ""] = ids;
    const { work } = await kernel.must<{ work: { version: number } }>(
      ...([teacher.token, "assignments.getSubmission", { submissionId }] as const),
    );
    await kernel.must(teacher.token, "assignments.gradeSubmission", {
      ...{ submissionId, points: 5, version: work.version, feedback: "So." },
    });
    await kernel.must(teacher.token, "assignments.releaseGrades", {
      ...{ assignmentId, submissionIds: [submissionId] },
    });
    const [first = student] = authors;
    const regradeRequestId = await make(first, "assignments.openRegradeRequest", "regradeRequestId", {
      ...{ submissionId, reason: "Look again." },
    });
    scenes.push({
      ids: { assignmentId, submissionId, otherId, regradeRequestId, taskId: await taskOf(assignmentId) },
      disguises,
    });
    await kernel.kernel.settle();
  }
  scenes.push(await onlyOneSubmitted());
  await kernel.kernel.settle();
  // Notifications of the same millisecond can come in any order.
  kernel.clock.advance(1_000);
  return { kernel, school, scenes, known: new Map() };

  /** One student is late and the other submits nothing. The submission opens a material for its author. */
  async function onlyOneSubmitted(): Promise<Scene> {
    const assignmentId = await make(teacher, "assignments.createAssignment", "assignmentId", {
      ...{ courseId, title: "Anonymous", pointsMax: 10, published: true, isAnonymous: true },
      dueAt: kernel.clock.now() + 1,
    });
    kernel.clock.advance(2);
    await kernel.kernel.settle();
    const materialId = idIn(school, "materials.getMaterial", "materialId");
    const { version } = await kernel.must<{ version: number }>(teacher.token, "materials.getMaterial", {
      materialId,
    });
    await kernel.must(teacher.token, "materials.setMaterialRelease", {
      ...{ materialId, version, after: [{ kind: "assignment", id: assignmentId }] },
    });
    const disguises = await disguise(kernel, assignmentId, [...authors, friend]);
    const submissionId = await submit(authors[0] ?? student, assignmentId, "The only one.");
    // An extension has a name, so any count or preview that follows it reveals whether that student was late or missing.
    await kernel.must(teacher.token, "activities.setExtension", {
      ...{ courseId, activityId: assignmentId, studentId: student.id, dueAt: kernel.clock.now() + dayMs },
    });
    const ids = {
      assignmentId,
      submissionId,
      otherId: submissionId,
      taskId: await taskOf(assignmentId),
      regradeRequestId: scenes[0]?.ids.regradeRequestId ?? "",
    };
    return { ids, disguises };
  }
}

/** Gives the assignment a key that sorts the first author before the second in both schools. */
async function disguise(
  { kernel }: TestKernel,
  assignmentId: string,
  authors: readonly BuiltPerson[],
): Promise<Scene["disguises"]> {
  const random = seededRandom(Number.parseInt(assignmentId.slice(-6), 16));
  let key = "";
  let shown: { readonly id: string; readonly name: string }[] = [];
  do {
    key = newPseudonymKey((count) => random.bytes(count));
    shown = authors.map(({ id }) => pseudonymOf(key, id));
  } while (!isSorted(shown.map(({ id }) => id)) || !isSorted(shown.map(({ name }) => name)));
  await kernel.store.write(({ database }) =>
    tablesOf<AssignmentsTables>(database)
      .updateTable("assignment_grading")
      .set({ pseudonym_key: key })
      .where("assignment_id", "=", assignmentId)
      .execute(),
  );
  return shown.flatMap(({ id, name }, at): [string, string][] => [
    [id, `<author ${at}>`],
    [name, `<name of author ${at}>`],
    [name.replaceAll(" ", "-").toLowerCase(), `<file of author ${at}>`],
  ]);
}

function isSorted(texts: readonly string[]): boolean {
  return texts.join() === texts.toSorted().join();
}

function people({
  people,
}: MatrixSchool): Record<"teacher" | "student" | "classmate" | "outsider", BuiltPerson> {
  const { teacher, student, classmate, outsider } = people;
  assert(teacher && student && classmate && outsider);
  return { teacher, student, classmate, outsider };
}

/** An id in the matrix's input for an operation. */
function idIn({ inputs }: MatrixSchool, operation: string, field: string): string {
  return String(inputs[operation]?.()[field]);
}

/** Inputs for an operation that name the anonymous work and each of the two students. */
function inputsOf({ school, scenes }: World, { name, input }: RegisteredOperation): JsonObject[] {
  const text = JSON.stringify(school.inputs[name]?.() ?? {});
  const { student, classmate } = people(school);
  const texts = scenes.flatMap(({ ids, disguises }) =>
    [
      [ids.submissionId, student.id],
      [ids.otherId, classmate.id],
      [ids.submissionId, disguises[0]?.[0] ?? ""],
    ].map(([submissionId = "", studentId = ""]) =>
      text
        .replaceAll(idIn(school, "assignments.getSubmission", "submissionId"), submissionId)
        .replaceAll(idIn(school, "assignments.openRegradeRequest", "submissionId"), submissionId)
        .replaceAll(idIn(school, "assignments.listSubmissions", "assignmentId"), ids.assignmentId)
        .replaceAll(idIn(school, "assignments.getGradingReport", "activityId"), ids.assignmentId)
        .replaceAll(
          idIn(school, "assignments.answerRegradeRequest", "regradeRequestId"),
          ids.regradeRequestId,
        )
        .replaceAll(idIn(school, "ai-grading.getTask", "taskId"), ids.taskId)
        .replaceAll(student.id, studentId),
    ),
  );
  const inputs = [...new Set([text, ...texts])].map((each) => JSON.parse(each) as JsonObject);
  if (!("asPersonId" in input.shape)) return inputs;
  return inputs.flatMap((each) => [
    each,
    ...[student, classmate].map(({ id }) => ({ ...each, asPersonId: id })),
  ]);
}

type Calls = "reads" | "reads, views and commands";

/** What a grader sees, one line for each call. */
async function transcript(world: World, grader: BuiltPerson, calls: Calls): Promise<string[]> {
  const { kernel, school } = world;
  const { student, classmate } = people(school);
  const lines: string[] = [];
  const ask = async (operation: RegisteredOperation, when: string) => {
    for (const input of inputsOf(world, operation)) {
      let answer = await kernel.call(grader.token, operation.name, input);
      // On a busy machine, a search may take too long. Try it again.
      while ("failure" in answer && answer.failure.kind === "unavailable")
        answer = await kernel.call(grader.token, operation.name, input);
      lines.push(comparable(world, `${operation.name}${when} ${JSON.stringify([input, answer])}`));
    }
  };
  const operations = kernel.kernel.registry.operations.filter(({ name }) => !name.startsWith("cluster."));
  const reads = operations.filter(({ kind }) => kind !== "command");
  for (const operation of reads) await ask(operation, "");
  if (calls === "reads") return lines;
  const courseId = idIn(school, "courses.getCourse", "courseId");
  for (const { id: personId, name } of [student, classmate]) {
    const begun = await kernel.call(grader.token, "courses.viewAsStudent", { courseId, personId });
    if ("failure" in begun) continue;
    for (const operation of reads) await ask(operation, ` as ${name}`);
    await kernel.must(grader.token, "identity.endView", {});
  }
  for (const operation of operations)
    if (operation.kind === "command" && !endings.has(operation.name)) await ask(operation, "");
  await kernel.kernel.settle();
  for (const operation of reads) await ask(operation, " afterwards");
  return lines;
}

/**
 * Makes a line equal in both schools unless it tells them apart. Pseudonyms become the number of their submission, ids
 * the order in which they appeared (with their time), and secrets disappear.
 */
function comparable({ scenes, known }: World, line: string): string {
  let text = line
    .replaceAll(/eyJ[\w.-]+(~\w+)?/g, "<secret>")
    .replaceAll(/"(joinCode|lastFour)":"[^"]*"/g, '"$1":"<random>"')
    // Versions of anonymous work. Like ids, they are equal or not, and say nothing else.
    .replaceAll(/\b4[567]\d{14}\b/g, "<version>");
  // A cartridge names its items after their ids, without dashes or as hashes.
  if (line.startsWith("course-import.exportCourse")) text = text.replaceAll(/[0-9a-f]{24,}/g, "<identifier>");
  for (const [at, { disguises }] of scenes.entries())
    for (const [shown, meant] of disguises) text = text.replaceAll(shown, `${meant} in ${at}`);
  return text.replaceAll(
    /([0-9a-f]{8}-[0-9a-f]{4})-([47])[0-9a-f]{3}-[0-9a-f]{4}-[0-9a-f]{12}/g,
    (id, time, version) => {
      const place = known.get(id) ?? known.size;
      known.set(id, place);
      return `<id ${place}${version === "7" ? ` of ${time}` : ""}>`;
    },
  );
}

async function checkAuditTrail({ kernel, school, scenes }: World): Promise<void> {
  const { student, classmate } = people(school);
  const admin = school.people.admin?.token ?? null;
  const secrets = scenes.flatMap(({ ids }) => [ids.submissionId, ids.otherId, ids.regradeRequestId]);
  for (const operation of ["system.listAuditEntries", "system.exportAuditEntries"])
    for (const subjectId of [null, student.id, classmate.id, ...secrets]) {
      const found = await kernel.must(admin, operation, subjectId === null ? {} : { subjectId });
      const text = JSON.stringify(found);
      for (const secret of secrets) assert(!text.includes(secret), `${operation} by ${subjectId}: ${text}`);
    }
  // If students could find the line of a grade, its time would reveal whose work it was.
  for (const subjectId of [student.id, classmate.id]) {
    const request = { subjectId, operation: "assignments.gradeSubmission" };
    const { items } = await kernel.must<{ items: { subject: Record<string, string> }[] }>(
      ...([admin, "system.listAuditEntries", request] as const),
    );
    const graded = items.map(({ subject }) => subject.assignmentId);
    assert(!scenes.some(({ ids }) => graded.includes(ids.assignmentId)), JSON.stringify(items));
  }
}

let one: World;
let other: World;
before(async () => {
  [one, other] = [await openWorld(false), await openWorld(true)];
});
after(async () => {
  for (const { kernel } of [one, other]) await kernel.close();
});

test("the audit trail names anonymous work beside nobody, however it is searched", async () => {
  for (const world of [one, other]) await checkAuditTrail(world);
});

/** The answers to this grader that tell the schools apart. */
async function differencesFor(grader: string, calls: Calls): Promise<string[]> {
  const [here, there] = [one, other].map(({ school }) => school.people[grader]);
  assert(here && there);
  const [lines, swapped] = [await transcript(one, here, calls), await transcript(other, there, calls)];
  return lines.flatMap((line, at) => (line === swapped[at] ? [] : `${line}\n  swapped: ${swapped[at]}`));
}

test("nothing that an instructor reads changes when two students swap their anonymous work", async () => {
  assert.deepEqual(await differencesFor("teacher", "reads"), []);
});

for (const grader of ["assistant", "teacher"])
  test(`nor does any answer to the ${grader}, in a view or to a command (long)`, async () => {
    assert.deepEqual(await differencesFor(grader, "reads, views and commands"), []);
  });
