/**
 * Makes many courses from one: copies the rows of the template's course again and again, with new ids, people and
 * grades. The rows come from real operations, so every column has realistic content. Only the signatures of receipts
 * stay the template's.
 */
import { sql } from "kysely";
import { present } from "#base/assert.ts";
import { batchesOf } from "#base/batches.ts";
import { seededRandom } from "#base/random.ts";
import { runAsStored } from "#engines/store/move/tables.ts";
import { type Store, tablesOf } from "#engines/store/port.ts";
import type { Kernel } from "#kernel/kernel.ts";
import { changesOf, type PersonFacts } from "./people.ts";
import type { Template } from "./template.ts";

type Value = string | number | null;
type Row = Readonly<Record<string, Value>>;

/** Tables that are derived from others, or only matter for a day. */
const leftOut = new Set([
  "sessions",
  "mails",
  "sign_in_challenges",
  "notification_mails",
  "invitations",
  "password_resets",
]);
/** Tables of the kernel that grow with people's work. */
const kernelTables = ["audit_entries", "blob_holders"];
/** A real school would have deleted older notifications. */
const notificationsEach = 6;
const rowsPerStatement = 200;
const rowsPerCommand = 2_000;
const idsIn = /[0-9a-f]{8}-[0-9a-f]{4}-7[0-9a-f]{3}-[0-9a-f]{4}-[0-9a-f]{12}/g;

/** What a row of the template is copied for. */
type Scope = "teacher" | "student" | "course" | "member";
type Maker = (ids: ReadonlyMap<string, string>, facts: PersonFacts) => Record<string, Value>;

export interface Plan {
  readonly makers: Readonly<Record<Scope, readonly { readonly table: string; readonly make: Maker }[]>>;
  /** Ids of things in the template, in the order of their creation. Each copy gets new ones. */
  readonly ids: Readonly<Record<Scope, readonly string[]>>;
}

/** Reads the template's rows and finds out what each belongs to, from the ids in it. */
export async function readPlan(kernel: Kernel, template: Template): Promise<Plan> {
  const tables = [...kernel.registry.slices.flatMap((slice) => Object.keys(slice.tables)), ...kernelTables];
  const rows: { table: string; row: Row; names: readonly string[] }[] = [];
  await kernel.store.read(async (database) => {
    for (const table of tables.filter((each) => !leftOut.has(each))) {
      const found = await sql<Row>`select * from ${sql.table(table)}`.execute(tablesOf(database));
      for (const row of newestNotifications(table, found.rows))
        rows.push({ table, row, names: Object.values(row).flatMap(namedIn) });
    }
  });
  const owned = ownership(rows, template);
  const makers: Record<Scope, { table: string; make: Maker }[]> = {
    teacher: [],
    student: [],
    course: [],
    member: [],
  };
  for (const { table, row, names } of rows) {
    const scope = scopeOf(names, owned, template);
    if (scope !== null) makers[scope].push({ table, make: compile(table, row, owned, template) });
  }
  const idsOf = (scope: Scope) =>
    [...owned]
      .filter(([, owner]) => owner === scope)
      .map(([id]) => id)
      .sort();
  const ids = {
    teacher: idsOf("teacher"),
    student: idsOf("student"),
    course: idsOf("course"),
    member: idsOf("member"),
  };
  return { makers, ids };
}

function newestNotifications(table: string, rows: readonly Row[]): readonly Row[] {
  if (table !== "notifications") return rows;
  const each = new Map<Value, number>();
  return rows
    .toSorted((a, b) => Number(b.created_at) - Number(a.created_at))
    .filter(({ person_id: person = null }) => {
      each.set(person, (each.get(person) ?? 0) + 1);
      return (each.get(person) ?? 0) <= notificationsEach;
    });
}

function namedIn(value: Value): string[] {
  return typeof value === "string" ? (value.match(idsIn) ?? []) : [];
}

/** For each id that belongs to a row: whether there is one per course, per student in it, or per person. */
function ownership(
  rows: readonly { readonly row: Row; readonly names: readonly string[] }[],
  { courseId, studentId, teacherId, askerId }: Template,
): ReadonlyMap<string, Scope> {
  const people = [studentId, teacherId, askerId];
  const owned = new Map<string, Scope>([[courseId, "course"]]);
  for (let grew = true; grew;) {
    grew = false;
    for (const { row, names } of rows) {
      const id = row.id;
      if (typeof id !== "string" || people.includes(id) || !names.includes(id)) continue;
      const others = names.filter((name) => name !== id);
      const isMembers = others.includes(studentId) || others.some((name) => owned.get(name) === "member");
      if (!isMembers && !others.some((name) => owned.has(name))) continue;
      const owner = isMembers ? "member" : "course";
      grew ||= owned.get(id) !== owner;
      owned.set(id, owner);
    }
  }
  owned.delete(courseId);
  for (const { row, names } of rows) {
    const id = row.id;
    if (typeof id !== "string" || people.includes(id) || owned.has(id) || id === courseId) continue;
    if (names.includes(studentId)) owned.set(id, "student");
    else if (names.includes(teacherId)) owned.set(id, "teacher");
  }
  return owned;
}

function scopeOf(
  names: readonly string[],
  owned: ReadonlyMap<string, Scope>,
  { courseId, studentId, teacherId }: Template,
): Scope | null {
  const isInCourse = names.some(
    (name) => name === courseId || ["course", "member"].includes(owned.get(name) ?? ""),
  );
  const isStudents = names.includes(studentId) || names.some((name) => owned.get(name) === "member");
  if (isInCourse) return isStudents ? "member" : "course";
  if (isStudents) return "student";
  return names.includes(teacherId) ? "teacher" : null;
}

/** Returns a function that creates new copies of the row. Constant parts are prepared once. */
function compile(
  table: string,
  row: Row,
  owned: ReadonlyMap<string, string>,
  { courseId, studentId, teacherId, askerId }: Template,
): Maker {
  const isTheirs = (id: string) => owned.has(id) || [courseId, studentId, teacherId, askerId].includes(id);
  const moving = Object.entries(row).filter(([, value]) => namedIn(value).some(isTheirs));
  const changes = changesOf(table, row);
  return (ids, facts) => {
    const made: Record<string, Value> = { ...row };
    for (const [column, value] of moving) {
      const text = String(value);
      made[column] = ids.get(text) ?? text.replaceAll(idsIn, (id) => ids.get(id) ?? id);
    }
    return changes === null ? made : { ...made, ...changes(facts) };
  };
}

/** Ids that sort by the order of their creation, from a seed. */
export function idsFrom(seed: number, startsAt: number): () => string {
  const random = seededRandom(seed);
  let made = 0;
  return () => {
    // Four thousand per millisecond.
    const at = (startsAt + Math.floor(made / 4_096)).toString(16).padStart(12, "0");
    const nth = (made % 4_096).toString(16).padStart(3, "0");
    made += 1;
    const tail = Buffer.from(random.bytes(8));
    tail[0] = 0x80 | ((tail[0] ?? 0) & 0x3f);
    const hex = tail.toString("hex");
    return `${at.slice(0, 8)}-${at.slice(8)}-7${nth}-${hex.slice(0, 4)}-${hex.slice(4)}`;
  };
}

/** Rows that wait to be written, many in one command. */
export class Loading {
  readonly #store: Store;
  readonly #waiting = new Map<string, Record<string, Value>[]>();
  #rows = 0;
  written = 0;

  constructor(store: Store) {
    this.#store = store;
  }

  add(table: string, row: Record<string, Value>): void {
    const rows = this.#waiting.get(table) ?? [];
    rows.push(row);
    this.#waiting.set(table, rows);
    this.#rows += 1;
  }

  /** Writes what is waiting if there is enough for a command. */
  async flush(isLast = false): Promise<void> {
    if (this.#rows === 0 || (!isLast && this.#rows < rowsPerCommand)) return;
    const batch = [...this.#waiting];
    await this.#store.write(async ({ database }) => {
      for (const [table, rows] of batch)
        for (const some of batchesOf(rows, rowsPerStatement))
          await runAsStored(
            database,
            tablesOf<Record<string, Record<string, Value>>>(database).insertInto(table).values(some),
          );
    });
    this.written += this.#rows;
    this.#waiting.clear();
    this.#rows = 0;
  }
}

/** Adds everything of this scope to `loading`, with the template's ids replaced by those in `ids`. */
export function multiply(
  { plan, loading }: { readonly plan: Plan; readonly loading: Loading },
  scope: Scope,
  ids: ReadonlyMap<string, string>,
  facts: PersonFacts,
): void {
  for (const { table, make } of plan.makers[scope]) loading.add(table, make(ids, facts));
}

/** `ids`, plus a new one for each of the template's `own`. */
export function withFresh(
  ids: ReadonlyMap<string, string>,
  own: readonly string[],
  newId: () => string,
): Map<string, string> {
  const all = new Map(ids);
  for (const id of own) all.set(id, newId());
  return all;
}

export function idFor(ids: ReadonlyMap<string, string>, id: string): string {
  return present(ids.get(id), `an id for ${id}`);
}
