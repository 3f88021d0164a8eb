/**
 * A course with something of every kind is exported, and imported in another school. That must write the same rows as
 * copying the course does, so a slice that forgets a part or a column fails here.
 */

import assert from "node:assert/strict";
import { after, before, test } from "node:test";
import { slices as product } from "#app/slices.ts";
import { present } from "#base/assert.ts";
import { canonicalJson, isJsonObject, type JsonObject } from "#base/json.ts";
import { seededRandom } from "#base/random.ts";
import { copyChoice } from "#contributions/course-setup.ts";
import { tablesOf } from "#engines/store/port.ts";
import type { Slice } from "#kernel/declare/slice.ts";
import type { PortablePart } from "#kernel/imports/portable-part.ts";
import { openTestKernel, type TestKernel } from "#kernel/testing.ts";
import type { OwnItem } from "#slices/course-import/formats/cartridge/own-format.ts";
import type { CourseImport, CourseImportLine } from "#slices/course-import/schema.ts";
import { exportedFile, importsInto } from "#slices/course-import/testing/imports.ts";
import { type BuiltCourse, buildCourse } from "#slices/courses/fixtures.ts";
import { createAuthenticator } from "#slices/identity/api.ts";
import { toolAt } from "#slices/lti/fixtures.ts";
import { buildMatrixSchool, type MatrixSchool } from "../matrix-school.ts";
import { fillEveryPart } from "./every-part.ts";

const slices: readonly Slice[] = product;
type Rows = Map<string, JsonObject[]>;

/** The course itself, the records of the copy and the import, and what jobs make of them. */
const otherTables =
  /^(courses|enrollments|course_copies|course_import|imported_items|webhook|website_|prediction_|practice_(extracts|sources)|skill_(courses|updates))/;

/** Skills and matches that no instructor has touched are derived again, in each course at its own time. */
const isDerived = (row: JsonObject) =>
  (row.origin !== "" && canonicalJson(row.edited) === "[]") || ("task_id" in row && row.is_manual === false);

/** Columns that may differ. */
const otherColumns = [
  // An import counts from 1, and computes these again.
  ...["version", "items.fingerprint", "items.search_key"],
  // The other school has its own tool, which is found by the link's address.
  ...["lti_links.url", "lti_links.source_id"],
  // It's taken from the content, where JSON is plain text.
  "problem_files.media_type",
];

let from: TestKernel;
let matrix: MatrixSchool;
let to: BuiltCourse;
let sourceId: string;
let file: Buffer;
const items: OwnItem[] = [];

async function allRows({ kernel }: TestKernel): Promise<Rows> {
  await kernel.settle();
  const { value } = await kernel.store.read(async (database) => {
    const rows: Rows = new Map();
    for (const table of slices.flatMap(({ tables }) => Object.keys(tables)))
      rows.set(
        table,
        await tablesOf<Record<string, JsonObject>>(database).selectFrom(table).selectAll().execute(),
      );
    return rows;
  });
  return value;
}

/** The rows that `work` adds to a school. */
async function addedBy(school: TestKernel, work: () => Promise<unknown>): Promise<Rows> {
  const known = new Set([...(await allRows(school)).values()].flat().map(canonicalJson));
  await work();
  return new Map(
    [...(await allRows(school))].map(([table, rows]) => [
      table,
      rows.filter((row) => !known.has(canonicalJson(row))),
    ]),
  );
}

/** One line for each row. An id becomes the title of what it names, so that the lines show what refers to what. */
function described(added: Rows): string[] {
  const titles = new Map(
    [...added.values()].flat().flatMap(({ id, title, name, label }) => {
      const shown = title ?? name ?? label;
      return shown === undefined ? [] : [[id, String(shown)] as const];
    }),
  );
  titles.delete(added.get("courses")?.[0]?.id);
  return [...added].flatMap(([table, rows]) =>
    otherTables.test(table)
      ? []
      : rows.flatMap((row) => {
          if (isDerived(row)) return [];
          const compared = Object.entries(row).filter(
            ([column]) => !otherColumns.includes(`${table}.${column}`) && !otherColumns.includes(column),
          );
          const json = canonicalJson(Object.fromEntries(compared));
          return `${table} ${json.replaceAll(/[0-9a-f]{8}-[0-9a-f-]{27}/g, (id) => `<${titles.get(id) ?? "id"}>`)}`;
        }),
  );
}

/** Imports into a new course of the second school. */
async function newCourse(code: string) {
  const { token } = to.people.instructor;
  const { courseId } = await to.test.must<{ courseId: string }>(token, "courses.createCourse", {
    code,
    term: "Autumn 2026",
    title: code,
  });
  async function linesOf({ importId }: CourseImport): Promise<CourseImportLine[]> {
    const name = "course-import.listCourseImportLines";
    return (await to.test.must<{ items: CourseImportLine[] }>(token, name, { importId, limit: 100 })).items;
  }
  return { courseId, linesOf, ...importsInto({ ...to, course: { courseId } }) };
}

/** How many rows each part of a copy finds. */
async function countsOf({ kernel }: TestKernel, courseId: string): Promise<[PortablePart, count: number][]> {
  const { value } = await kernel.store.read(async (db) => {
    const counts: [PortablePart, number][] = [];
    for (const { portable, read } of slices.flatMap(({ course }) => course?.parts ?? []))
      if (typeof portable !== "string")
        counts.push([portable, (await read({ db: db as never, courseId })).length]);
    return counts;
  });
  return value;
}

before(async () => {
  from = await openTestKernel({ slices, authenticator: createAuthenticator });
  matrix = await buildMatrixSchool(from);
  const instructor = present(matrix.people.teacher, "the course has an instructor");
  sourceId = String(matrix.inputs["courses.getCourse"]?.().courseId);
  await fillEveryPart(from, matrix, instructor);
  file = await exportedFile(from, instructor.token, sourceId, (all) => items.push(...all));
  to = await buildCourse(await openTestKernel({ slices, random: seededRandom(99) }));
  to.test.clock.advance(from.clock.now() - to.test.clock.now());
  await to.test.must(to.people.admin.token, "lti.saveTool", toolAt("https://tool.example"));
});
after(() => Promise.all([from.close(), to.test.close()]));

test("the course has something for every part, and the file has all of them", async () => {
  const exported = new Set(items.flatMap(({ rows }) => rows.map(({ part }) => part)));
  const missing = (await countsOf(from, sourceId))
    .map(([{ name }]) => name)
    .filter((name) => !exported.has(name));
  assert.deepEqual(missing, [], "Add an example in every-part.ts.");
});

test("the file names no one, and has none of the school's secrets", async () => {
  const rows = await allRows(from);
  const secrets = [
    ...(rows.get("people") ?? []).flatMap(({ id, email }) => [id, email]),
    ...[...rows.values()]
      .flat()
      .flatMap((row) => [row.pseudonym_key, row.code_secret, row.join_code, row.tool_id]),
  ].filter((secret) => typeof secret === "string");
  const text = JSON.stringify(items);
  assert.deepEqual(
    secrets.filter((secret) => text.includes(secret)),
    [],
  );
});

test("an import in another school writes the same rows as a copy", async () => {
  const choices = copyChoice.of(slices).map(({ name }) => name);
  const input = { courseId: sourceId, code: "SAME", term: "Autumn 2026", choices };
  const copied = await addedBy(from, () =>
    from.must(matrix.people.teacher?.token ?? "", "courses.copyCourse", input),
  );
  const { preview, apply, linesOf } = await newCourse("SAME");
  const imported = await addedBy(to.test, async () => {
    const lines = await linesOf(await apply(await preview(file)));
    const isPublished = ({ rows }: OwnItem) =>
      rows.some(({ row: { row } }) => isJsonObject(row) && row.published === true);
    const hidden = items.filter(
      (item) => item.kind === "game" || (item.kind === "paper_exam" && isPublished(item)),
    );
    const changed = lines.filter(({ status, outcome }) => status !== "added" || outcome !== "exact");
    assert.deepEqual(
      changed.map(({ title, status, notes }) => [title, status, notes.length]).sort(),
      hidden.map(({ title }) => [title, "added", 1]).sort(),
    );
  });
  const [game, ...otherGames] = imported.get("games") ?? [];
  assert(game !== undefined && otherGames.length === 0, "the game comes too, although a copy leaves it out");
  const withoutGame = new Map(
    [...imported].map(([table, rows]) => [table, rows.filter(({ id }) => id !== game.id)]),
  );
  assert.deepEqual(described(withoutGame).sort(), described(copied).sort());
});

test("importing again adds nothing, and undoing removes everything", async () => {
  const { courseId, preview, apply, undo, linesOf } = await newCourse("AGAIN");
  const first = await apply(await preview(file));
  assert.partialDeepStrictEqual(await preview(file), { present: first.total, kinds: [] });
  assert.deepEqual(
    (await linesOf(await undo(first))).filter(({ status }) => status !== "removed"),
    [],
  );
  // Other details stay with their removed items, as when someone removes those by hand.
  const left = (await countsOf(to.test, courseId)).filter(
    ([part, count]) => count > 0 && part.remove !== undefined,
  );
  assert.deepEqual(
    left.map(([{ name }]) => name),
    [],
  );
  assert.partialDeepStrictEqual(await apply(await preview(file)), { added: first.total, skipped: 0 });
});

test("as drafts and without dates, students get nothing", async () => {
  const { preview, apply } = await newCourse("DRAFTS");
  const added = await addedBy(to.test, async () =>
    apply(await preview(file), { asDrafts: true, withoutDates: true }),
  );
  const isShown = (row: JsonObject) => row.published === true && row.posted !== false && !row.parent_id;
  assert.deepEqual([...added.values()].flat().filter(isShown), []);
  assert.deepEqual(
    added.get("activities")?.filter((row) => row.opens_at ?? row.due_at ?? row.closes_at),
    [],
  );
  for (const table of [
    "problems",
    "announcements",
    "calendar_events",
    "live_classes",
    "course_answers",
    "websites",
  ])
    assert.deepEqual(added.get(table), [], table);
});

test("a teaching assistant can't import what only instructors can set, and work that loses it is a draft", async () => {
  const { courseId } = to.course;
  const { preview, apply } = importsInto({ ...to, people: { instructor: to.people.assistant } });
  const added = await addedBy(to.test, async () => apply(await preview(file)));
  for (const table of [
    "sections",
    "tutor_course_rules",
    "tutor_work_modes",
    "forum_settings",
    "attendance_rules",
  ])
    assert.deepEqual(added.get(table), [], table);
  assert.partialDeepStrictEqual(added.get("activities"), [
    { course_id: courseId, title: "Poster", published: false },
  ]);
});
