/**
 * Everything that the slices have about a person, as entries of an archive: the rows of each slice as JSON and as
 * readable Markdown, and the person's files. Read in pages from one snapshot. Only the names of files are in memory.
 */

import type { JsonObject, JsonValue } from "#base/json.ts";
import { type Database, tablesOf } from "#engines/store/port.ts";
import { databaseForExport } from "../access/private-tables.ts";
import type { AuditEntriesTable } from "../audit/audit.ts";
import type { Actor } from "../declare/actor.ts";
import { Refusal } from "../declare/errors.ts";
import {
  type ExportedFile,
  type ExportedPage,
  type ExportSource,
  hasPrivateRows,
} from "../declare/person-life.ts";
import { isPerson } from "../declare/policy.ts";
import type { Slice } from "../declare/slice.ts";
import { type ArchiveEntry, archiveEntriesMax, textEntry } from "../files/archive.ts";
import { safeName } from "../files/archive-names.ts";
import { type Plan, plansOf } from "./plans.ts";

/** The maximum size of all texts in an export, because they are in memory until it's sent. */
const exportTextBytesMax = 64 * 1024 * 1024;
const rowsPerPage = 500;
/** The maximum number of rows in a JSON file. */
const rowsPerFile = 5_000;
/** The latest actions from the audit trail. */
const actionsMax = 10_000;

type AnyRow = Record<string, unknown>;

interface Section {
  readonly folder: string;
  readonly name: string;
  readonly title: string;
  readonly page: (range: { readonly limit: number; readonly offset: number }) => Promise<ExportedPage>;
}

interface Taken {
  readonly section: Section;
  readonly rows: readonly JsonObject[];
  readonly files: number;
}

export interface ExportDependencies {
  readonly slices: readonly Slice[];
  /** The only slice to export. Without it, all of them, and the person's actions from the audit trail. */
  readonly area: string | undefined;
  /** Who downloads it. */
  readonly actor: Actor;
  readonly personId: string;
  /** Accounts that were merged into this one, because their actions belong to the person too. */
  readonly mergedIds: readonly string[];
  readonly personName: string;
  readonly schoolName: string;
  readonly now: number;
}

/** The entries of the export. Refuses with `export_too_large` if it must be downloaded in parts. */
export async function exportPerson(
  database: Database,
  { slices, area, actor, personId, mergedIds, personName, schoolName, now }: ExportDependencies,
): Promise<ArchiveEntry[]> {
  const entries = new Entries(now);
  const taken: Taken[] = [];
  const source = { db: databaseForExport(actor, personId, database, slices), personId, actor, now, slices };
  const sections = [
    ...slices
      .filter(({ name }) => area === undefined || name === area)
      .flatMap((slice) => sectionsOf(slice, source)),
    ...(area === undefined ? [actions(database, [personId, ...mergedIds])] : []),
  ];
  for (const section of sections) {
    const one = await take(section, entries);
    if (one.rows.length > 0) taken.push(one);
  }
  const courses = courseNames(taken);
  const byFolder = Map.groupBy(taken, ({ section }) => section.folder);
  for (const [folder, parts] of byFolder)
    entries.text(`${folder}/overview.md`, overviewOf(folder, parts, courses));
  const summary = summaryOf({ taken, personName, schoolName, now });
  return entries.withFirst([
    ["overview.md", summary],
    ["manifest.json", `${JSON.stringify(entries.manifest(personId), null, 2)}\n`],
  ]);
}

/** Collects entries and gives each a unique name. */
class Entries {
  readonly #now: number;
  readonly #entries: ArchiveEntry[] = [];
  readonly #paths = new Set<string>();
  #textBytes = 0;

  constructor(now: number) {
    this.#now = now;
  }

  text(path: string, text: string): void {
    this.#textBytes += Buffer.byteLength(text);
    if (this.#textBytes > exportTextBytesMax) throw tooLarge();
    this.#add(textEntry(this.#free(path), text, this.#now));
  }

  file(folder: string, { path, bytes, sha256, modifiedAt }: ExportedFile): void {
    const safe = path.split("/").map(safeName);
    this.#add({ path: this.#free(`${folder}/${safe.join("/")}`), bytes, sha256, text: null, modifiedAt });
  }

  manifest(personId: string): JsonObject {
    return {
      person: personId,
      made_at: new Date(this.#now).toISOString(),
      files: this.#entries.map(({ path, bytes, sha256 }) => ({ path, bytes, sha256 })),
    };
  }

  withFirst(texts: readonly (readonly [string, string])[]): ArchiveEntry[] {
    return [...texts.map(([path, text]) => textEntry(path, text, this.#now)), ...this.#entries];
  }

  #add(entry: ArchiveEntry): void {
    this.#entries.push(entry);
    if (this.#entries.length > archiveEntriesMax - 2) throw tooLarge();
  }

  #free(path: string): string {
    const dot = path.lastIndexOf(".");
    const [stem, ending] = dot > path.lastIndexOf("/") ? [path.slice(0, dot), path.slice(dot)] : [path, ""];
    for (let count = 1; ; count++) {
      const candidate = count === 1 ? path : `${stem} (${count})${ending}`;
      const key = candidate.normalize("NFKC").toLowerCase();
      if (this.#paths.has(key)) continue;
      this.#paths.add(key);
      return candidate;
    }
  }
}

function tooLarge(): Refusal {
  return new Refusal(
    "export_too_large",
    "This is too much for one archive. Download one area of the school at a time.",
  );
}

function sectionsOf(slice: Slice, source: ExportSource<Database>): Section[] {
  const folder = slice.name;
  const { db: database, personId } = source;
  const own = (slice.person?.sections ?? []).map(
    ({ name, title, page }): Section => ({
      folder,
      name,
      title,
      page: (range) => page(source as ExportSource<never>, range),
    }),
  );
  const bare = plansOf(slice).flatMap(([table, plan]) =>
    typeof plan.shown !== "string" || (hasPrivateRows(plan) && !isPerson(source.actor, personId))
      ? []
      : [
          {
            folder,
            name: table.replaceAll("_", "-"),
            title: plan.shown,
            page: (range: { readonly limit: number; readonly offset: number }) =>
              rowsOf(database, { table, plan, personId }, range),
          },
        ],
  );
  return [...own, ...bare];
}

/** The person's rows in a table, without secrets and other people's ids. */
async function rowsOf(
  database: Database,
  { table, plan, personId }: { readonly table: string; readonly plan: Plan; readonly personId: string },
  { limit, offset }: { readonly limit: number; readonly offset: number },
): Promise<ExportedPage> {
  let select = tablesOf<Record<string, AnyRow>>(database)
    .selectFrom(table)
    .selectAll()
    .where((each) => each.or((plan.theirs ?? []).map((column) => each(column, "=", personId))))
    .limit(limit)
    .offset(offset);
  for (const column of plan.key) select = select.orderBy(column);
  const hidden = new Set<string>([
    ...(plan.leaveOut ?? []),
    ...(plan.forStaff ?? []),
    ...(plan.theirs ?? []),
    ...(plan.authored ?? []),
  ]);
  // If the `id` column holds the person's own id, it stays in the export.
  if (plan.theirs?.includes("id")) hidden.delete("id");
  const rows = await select.execute();
  return {
    rows: rows.map(
      (row) =>
        Object.fromEntries(Object.entries(row).filter(([column]) => !hidden.has(column))) as JsonObject,
    ),
  };
}

/** The person's actions from the audit trail, which belongs to the kernel and not to a slice. */
function actions(database: Database, personIds: readonly string[]): Section {
  return {
    folder: "activity",
    name: "actions",
    title: "Your recorded activity",
    async page({ limit, offset }) {
      if (offset >= actionsMax) return { rows: [] };
      const rows = await tablesOf<{ audit_entries: AuditEntriesTable }>(database)
        .selectFrom("audit_entries")
        .select(["at", "operation", "outcome", "transport", "address", "agent"])
        .where(
          "actor",
          "in",
          personIds.map((id) => `person:${id}`),
        )
        .orderBy("id", "desc")
        .limit(limit)
        .offset(offset)
        .execute();
      return { rows };
    },
  };
}

/** Reads all pages of a section and adds its rows and files to the archive. */
async function take(section: Section, entries: Entries): Promise<Taken> {
  const rows: JsonObject[] = [];
  let files = 0;
  for (let offset = 0; ; offset += rowsPerPage) {
    const page = await section.page({ limit: rowsPerPage, offset });
    rows.push(...page.rows.map((row) => readable(row as JsonObject) as JsonObject));
    for (const file of page.files ?? []) entries.file(section.folder, file);
    files += page.files?.length ?? 0;
    if (page.rows.length < rowsPerPage) break;
  }
  for (let from = 0; from < rows.length; from += rowsPerFile) {
    const number = from === 0 ? "" : `-${from / rowsPerFile + 1}`;
    const batch = rows.slice(from, from + rowsPerFile);
    entries.text(`${section.folder}/${section.name}${number}.json`, `${JSON.stringify(batch, null, 1)}\n`);
  }
  return { section, rows, files };
}

/** Columns with a time whose names don't end in `_at`. */
const instants = new Set(["at", "since", "until", "quiet_until"]);

/** Makes times readable. Other values stay the same. */
function readable(value: JsonValue, name = ""): JsonValue {
  if (typeof value === "number" && (name.endsWith("_at") || instants.has(name)))
    return new Date(value).toISOString();
  if (Array.isArray(value)) return value.map((each) => readable(each));
  if (value === null || typeof value !== "object") return value;
  return Object.fromEntries(
    Object.entries(value).map(([key, each]) => [key, readable(each as JsonValue, key)]),
  );
}

/** The names of courses, from rows that have them next to the id. */
function courseNames(taken: readonly Taken[]): ReadonlyMap<string, string> {
  return new Map(
    taken.flatMap(({ rows }) =>
      rows.flatMap(({ course_id, course }) =>
        typeof course_id === "string" && typeof course === "string" ? [[course_id, course] as const] : [],
      ),
    ),
  );
}

function summaryOf({
  taken,
  personName,
  schoolName,
  now,
}: {
  readonly taken: readonly Taken[];
  readonly personName: string;
  readonly schoolName: string;
  readonly now: number;
}): string {
  const lines = [
    `# The data that ${schoolName} keeps about ${personName}`,
    "",
    `Created on ${new Date(now).toISOString()}. Each folder is an area of the school. Read \`overview.md\` first. The JSON files`,
    "have the same data for programs, next to submitted and attached files. `manifest.json` lists them all.",
    "Unreleased grades and instructors' own notes aren't included.",
    "An admin's export also leaves out work that is still being graded without names.",
    "",
    "| Area | What | Entries | Files |",
    "|---|---|---|---|",
    ...taken.map(
      ({ section, rows, files }) =>
        `| [${section.folder}](${section.folder}/overview.md) | ${section.title} | ${rows.length} | ${files === 0 ? "" : files} |`,
    ),
  ];
  return `${lines.join("\n")}\n`;
}

function overviewOf(folder: string, parts: readonly Taken[], courses: ReadonlyMap<string, string>): string {
  const lines = [`# ${folder}`];
  for (const { section, rows } of parts) {
    lines.push("", `## ${section.title}`, "");
    for (const row of rows) lines.push(...listed(row, courses, ""));
  }
  return `${lines.join("\n")}\n`;
}

/** A row as a list item, with nested values below. */
function listed(row: JsonObject, courses: ReadonlyMap<string, string>, indent: string): string[] {
  const lines: string[] = [];
  for (const [name, value] of Object.entries(row)) {
    if (value === null || value === "" || (Array.isArray(value) && value.length === 0)) continue;
    const start = `${indent}${lines.length === 0 ? "- " : "  "}`;
    const label = name.replaceAll("_", " ");
    if (Array.isArray(value)) {
      lines.push(`${start}${label}:`);
      for (const each of value)
        lines.push(
          ...(each !== null && typeof each === "object" && !Array.isArray(each)
            ? listed(each as JsonObject, courses, `${indent}  `)
            : [`${indent}  - ${String(each)}`]),
        );
      continue;
    }
    const shown =
      name === "course_id"
        ? (courses.get(String(value)) ?? String(value))
        : typeof value === "object"
          ? JSON.stringify(value)
          : String(value);
    // Indents all lines so that they stay in the list item. Two spaces at the end make a line break.
    lines.push(`${start}**${label}:** ${shown.replaceAll("\n", `\n${indent}  `)}  `);
  }
  return lines;
}
