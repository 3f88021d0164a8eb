/**
 * Who can read what, on which path: every text of a course in each of its states, for every kind of person. Each text
 * has a unique word, and every read is called with every id that exists. The expected table is committed next to this
 * test, so changes are reviewed as a diff. Update it with `REWRITE=1 node --test test/all-slices/who-reads-what.test.ts`.
 */

import assert from "node:assert/strict";
import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { after, before, test } from "node:test";
import { slices } from "#app/slices.ts";
import { idsIn, rowsOf } from "#app/testing/known-ids.ts";
import { commonWord, type Marker, makeMarkedCourse, type Role } from "#app/testing/marked-course.ts";
import { present } from "#base/assert.ts";
import type { JsonObject } from "#base/json.ts";
import { seededRandom } from "#base/random.ts";
import { dayMs } from "#base/time-units.ts";
import type { RegisteredOperation } from "#kernel/run/registry.ts";
import { openTestKernel, type TestKernel } from "#kernel/testing.ts";
import { createAuthenticator } from "#slices/identity/api.ts";
import { buildPerson, buildSchool, fixturePassword } from "#slices/identity/fixtures.ts";
import { inputsOf, type Values } from "./every-read.ts";
import { generationInputs } from "./matrix/generation.ts";

const roles = [
  ...["admin", "teacher", "assistant", "student", "classmate", "observer", "parent"],
  ...["as student", "former", "colleague", "nobody"],
] as readonly Role[];

let kernel: TestKernel;
let courseId: string;
let markers: readonly Marker[];
let values: Values;
let emails: Map<string, Role>;
const tokens = new Map<Role, string | null>([["nobody", null]]);

before(async () => {
  kernel = await openTestKernel({ slices, authenticator: createAuthenticator });
  const school = await buildSchool(kernel);
  const random = seededRandom(11);
  const add = (name: string, ...schoolRoles: ("instructor" | "student")[]) =>
    buildPerson(kernel, { name, email: `${name}@lindenhof.example`, roles: schoolRoles }, random);
  const people = {
    ...{ admin: school.admin, teacher: school.instructor, colleague: school.otherInstructor },
    ...{ student: school.student, classmate: school.otherStudent, former: school.thirdStudent },
    ...{ assistant: await add("tess", "student"), observer: await add("olga", "student") },
    ...{ parent: await add("pia", "student"), "as student": await add("dora", "instructor", "student") },
  };
  for (const [role, { token }] of Object.entries(people)) tokens.set(role as Role, token);
  emails = new Map(Object.entries(people).map(([role, { email }]) => [email, role as Role]));
  // Mail has no sessions. It goes to the person, who teaches.
  emails.set(people["as student"].email, "teacher");

  ({ courseId, markers } = await makeMarkedCourse({
    now: kernel.clock.now(),
    kernel: kernel.kernel,
    people,
    must: (author, operation, input) => kernel.must(people[author].token, operation, input),
    settle: () => kernel.kernel.settle(),
    upload: (author, fileName, text) =>
      kernel.upload(`person:${people[author].id}`, fileName, new TextEncoder().encode(text)),
  }));
  const enroll = (role: keyof typeof people, as: string) =>
    kernel.must<{ enrollmentId: string }>(people.teacher.token, "courses.enrollPerson", {
      ...{ courseId, email: people[role].email, role: as },
    });
  await enroll("assistant", "teaching_assistant");
  await enroll("observer", "observer");
  await enroll("as student", "instructor");
  const { enrollmentId } = await enroll("former", "student");
  await kernel.must(people.teacher.token, "courses.endEnrollment", { enrollmentId });
  await kernel.must(people.admin.token, "observers.linkObserver", {
    ...{ observerId: people.parent.id, studentId: people.student.id },
  });
  const { token } = await kernel.must<{ token: string }>(null, "identity.studentLogin", {
    ...{ email: people["as student"].email, password: fixturePassword },
  });
  tokens.set("as student", token);

  const word = "zqtutorquestionx";
  await kernel.must(people.student.token, "tutor.askLlm", { courseId, question: `I feel hopeless, ${word}` });
  markers = [
    ...markers,
    { noun: "conversation", state: "personal", field: "question", word, readers: ["student"] },
  ];

  const [page] = (
    await kernel.must<{ items: [{ materialId: string }] }>(
      people.teacher.token,
      "materials.getCourseContents",
      { courseId },
    )
  ).items;
  const drafted = "zqgeneratedx";
  await generationInputs(kernel, people.teacher.token, { courseId, materialId: page.materialId }, drafted);
  markers = [
    ...markers,
    {
      noun: "generated question",
      state: "draft",
      field: "text",
      word: drafted,
      readers: ["admin", "teacher", "assistant"],
    },
  ];

  const [workId = ""] = idsIn(await rowsOf(kernel.kernel.store, ["submissions"])).get("assignment") ?? [];
  const task = await kernel.must<{ taskId: string }>(people.teacher.token, "ai-grading.openTask", {
    courseId,
    workId,
  });
  const notes = "zqgradingnotesx";
  await kernel.must(people.teacher.token, "ai-grading.updateNotes", {
    ...task,
    version: 1,
    notes,
    reference: "",
  });
  await kernel.must(people.teacher.token, "ai-grading.startStep", { ...task, step: "similarity" });
  markers = [
    ...markers,
    {
      noun: "AI grading",
      state: "started",
      field: "notes",
      word: notes,
      readers: ["admin", "teacher", "assistant"],
    },
  ];

  const students = [people.student.id, people.classmate.id];
  const now = kernel.clock.now();
  const sources = idsIn(await rowsOf(kernel.kernel.store, ["materials", "assignments", "course_answers"]));
  values = {
    sourceId: ["material", "assignment", "courseAnswer"].flatMap((kind) => sources.get(kind) ?? []),
    period: ["year"],
    // Without these filters, a list has all items.
    type: [undefined],
    difficulty: [undefined],
    "forum.listThreads.kind": [undefined],
    "forum.listThreads.pinned": [undefined],
    "forum.listThreads.order": [undefined],
    "tutor.askLlm.preview": [undefined],
    ...{ studentId: students, personId: students, asPersonId: [undefined, ...students] },
    ...{ text: [commonWord], from: [now - 50 * dayMs], to: [now + 49 * dayMs] },
    ...{ revision: [undefined, 1, 2], version: [undefined, 1], courseId: [undefined, courseId] },
  };
  // What the school keeps about each person, for themselves.
  for (const signedIn of tokens.values())
    if (signedIn !== null) await kernel.must(signedIn, "identity.exportPerson", {});
  await kernel.kernel.settle();
});
after(() => kernel.close());

/** The paths on which texts reach people, with their letters in the table. */
const ways = {
  p: "pages and lists",
  s: "search",
  l: "what is alike",
  f: "files",
  r: "earlier revisions",
  z: "ZIPs",
  e: "exports",
  c: "calendar",
  t: "Today and progress",
  o: "observing a student",
  a: "asking the tutor",
  n: "notifications",
  m: "mail",
} as const;
type Way = keyof typeof ways;

function wayOf({ name, returns }: RegisteredOperation, input: object): Way {
  if ("revision" in input || "version" in input) return "r";
  if (name === "search.findSimilar") return "l";
  if (name === "search.search") return "s";
  if (name === "tutor.askLlm") return "a";
  if (/Observed/.test(name)) return "o";
  if (name === "identity.getPersonExport") return "e";
  if (returns === "archive") return "z";
  if (name.startsWith("calendar.")) return "c";
  if (name.startsWith("progress.")) return "t";
  if (name.startsWith("notifications.")) return "n";
  if (returns === "text") return "e";
  return returns === null ? "p" : "f";
}

const aWord = /zq[a-z]+x|[0-9a-f]{64}/gi;
const wordsIn = (text: string) => new Set(text.toLowerCase().match(aWord));

/** For the word of each text: who read it, and on which paths. */
type Reached = Map<string, Map<Role, Set<Way>>>;

function note(reached: Reached, words: Iterable<string>, role: Role, way: Way): void {
  for (const word of words) {
    const byRole = reached.get(word) ?? new Map<Role, Set<Way>>();
    reached.set(word, byRole.set(role, (byRole.get(role) ?? new Set()).add(way)));
  }
}

/**
 * Only admins can read the audit trail, and these very calls add so many entries that its pages would always change.
 */
const isOfAuditTrail = ({ name }: RegisteredOperation) => /AuditEntries$/.test(name);

/** The tutor limits how fast people ask. These questions reach all that it can look at: materials, titles, dates and grades. */
function tutorInputs() {
  return [commonWord, "What is this course about?", "What is due?", "What is my grade?"].map((question) => ({
    courseId,
    question,
  }));
}

/** Calls every read and stream with every input, as each of the `readers`. */
async function readEverything(readers = roles): Promise<Reached> {
  const { registry, store } = kernel.kernel;
  const tables = registry.slices.flatMap((slice) => Object.keys(slice.tables));
  const known = idsIn(await rowsOf(store, tables));
  const reached: Reached = new Map();
  const read = async (operation: RegisteredOperation, input: JsonObject, role: Role) => {
    const result = await kernel.call(tokens.get(role) ?? null, operation.name, input);
    note(reached, wordsIn(JSON.stringify(result)), role, wayOf(operation, input));
  };
  for (const operation of registry.operations)
    if (operation.kind !== "command" && !isOfAuditTrail(operation))
      for (const input of operation.name === "tutor.askLlm"
        ? tutorInputs()
        : inputsOf(operation, known, values))
        if (operation.name === "search.search")
          // Each search waits a second for an index that is behind, so everyone waits together.
          await Promise.all(readers.map((role) => read(operation, input, role)));
        else for (const role of readers) await read(operation, input, role);
  return reached;
}

/** Adds who gets a text by email within two days. */
async function addMails(reached: Reached): Promise<void> {
  for (let hours = 0; hours < 48; hours += 6) {
    kernel.clock.advance(6 * 3_600_000);
    await kernel.kernel.settle();
  }
  for (const { to, subject, text } of kernel.mailer.sent)
    note(reached, wordsIn(subject + text), present(emails.get(to), to), "m");
}

const titleWidth = 50;
const roleWidth = 11;

function lineOf(marker: Marker, reached: Reached): string {
  const byRole = reached.get(marker.word);
  const cells = roles.map((role) =>
    Object.keys(ways)
      .filter((way) => byRole?.get(role)?.has(way as Way))
      .join("")
      .padEnd(roleWidth),
  );
  return `${titleOf(marker).padEnd(titleWidth)}${cells.join("")}`.trimEnd();
}

const titleOf = ({ noun, state, field }: Marker) => `${noun}, ${state}: ${field}`;

/** Fails if a text reached someone who may not read it, whatever the committed table says. */
function demandNoLeak(reached: Reached): void {
  const leaks = markers.flatMap((marker) =>
    [...(reached.get(marker.word) ?? [])]
      .filter(([role]) => !marker.readers.includes(role))
      .map(([role, by]) => `${titleOf(marker)} to ${role} by ${[...by].map((way) => ways[way]).join(", ")}`),
  );
  assert.deepEqual(leaks, [], "decide it where the noun's own reads do");
}

/** How many texts to look for in one search. If nothing has all of the words, a search finds what has any of them. */
const wordsPerSearch = 4;

/** Fails if search reveals that a text exists to someone who may not read it. */
async function demandNoTrace(): Promise<void> {
  for (const role of roles) {
    const token = tokens.get(role) ?? null;
    const hidden = markers.filter(({ readers, word }) => !readers.includes(role) && word.startsWith("zq"));
    for (let from = 0; token !== null && from < hidden.length; from += wordsPerSearch) {
      const text = hidden
        .slice(from, from + wordsPerSearch)
        .map(({ word }) => word)
        .join(" ");
      const { items, suggestion } = await kernel.must<{ items: object[]; suggestion: string | null }>(
        token,
        "search.search",
        { text },
      );
      assert.deepEqual({ items, suggestion }, { items: [], suggestion: null }, `${role} finds ${text}`);
    }
  }
}

test("a student reads no text of the staff or of a classmate that isn't meant for them", async () => {
  const reached = await readEverything(["classmate"]);
  assert(markers.filter(({ word }) => reached.has(word)).length > 20, "the student reads the course");
  demandNoLeak(reached);
});

test("a text reaches only the people who may read it, also in a course that is archived, or in the trash (long)", async () => {
  const live = await readEverything();
  const nowhere = markers.filter(({ word, readers }) => readers.length > 0 && !live.has(word)).map(titleOf);
  assert.deepEqual(nowhere, [], "nobody reads these: the test no longer looks where they are");
  const lines = markers.map((marker) => lineOf(marker, live));
  await demandNoTrace();

  const teacher = tokens.get("teacher") ?? null;
  await kernel.must(teacher, "courses.archiveCourse", { courseId });
  const archived = await readEverything();
  await kernel.must(teacher, "courses.trashCourse", { courseId });
  const trashed = await readEverything();
  const isInTrash = ({ word }: Marker) => trashed.has(word);

  await kernel.must(teacher, "courses.restoreCourse", { courseId });
  await kernel.must(teacher, "courses.reopenCourse", { courseId });
  const mailed: Reached = new Map();
  await addMails(mailed);
  for (const reached of [live, archived, trashed, mailed]) demandNoLeak(reached);

  agree([
    "# Generated: REWRITE=1 node --test test/all-slices/who-reads-what.test.ts. Review each change.",
    `# ${Object.entries(ways)
      .map(([letter, way]) => `${letter}: ${way}`)
      .join(".  ")}.`,
    "# parent: observes the student. as student: teaches the course, but signed in by StudentLogin. former: has left it.",
    head,
    ...lines,
    "",
    "# By mail, within two days:",
    ...markers.filter(({ word }) => mailed.has(word)).map((marker) => lineOf(marker, mailed)),
    "",
    "# The same course, archived. Only what differs:",
    ...markers.map((marker) => lineOf(marker, archived)).filter((line, index) => line !== lines[index]),
    "",
    "# The same course, in the trash. All that anyone still reads:",
    ...markers.filter(isInTrash).map((marker) => lineOf(marker, trashed)),
  ]);
});

const head = `${"text".padEnd(titleWidth)}${roles.map((role) => role.padEnd(roleWidth)).join("")}`.trimEnd();

function agree(lines: readonly string[]): void {
  const path = join(import.meta.dirname, "testdata", "who-reads-what.txt");
  const table = `${lines.join("\n")}\n`;
  if (process.env.REWRITE === "1") writeFileSync(path, table);
  assert.equal(table, readFileSync(path, "utf8"), "review the change, then run with REWRITE=1");
}
