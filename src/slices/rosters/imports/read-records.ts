/** What the files of a roster say, in our terms. A OneRoster class is a course here, and an academic session a term. */
import { z } from "zod";
import { foldText } from "#base/folding.ts";
import type { TableRow } from "#kernel/csv/csv-table.ts";
import type { PreviewContext } from "#kernel/imports/spec.ts";
import { codeField, codeLengthMax, dayField, termField, titleField } from "#slices/courses/api.ts";
import { emailField, foldEmail, nameField } from "#slices/identity/api.ts";
import type { Fields } from "../external-ids.ts";
import { externalIdField } from "../schema.ts";
import type { Roster } from "./archive.ts";

/** A row of a file. */
export interface FileRecord {
  readonly line: number;
  readonly externalId: string;
  readonly name: string;
  readonly email: string;
  /** Null if there is a `problem`, or if the row only says that it's deleted. */
  readonly fields: Fields | null;
  readonly problem: string | null;
  /** For an enrollment: the external ids of its course and person. */
  readonly parents?: { readonly course: string; readonly person: string };
}

export interface FileRecords {
  readonly isBulk: boolean;
  readonly chunks: AsyncIterable<FileRecord[]>;
}

export type InChunks = PreviewContext<never, never, never>["inChunks"];
type Row<Column extends string> = TableRow<Column | "sourcedId" | "status">;

const isDeleted = ({ cells }: Row<never>) => cells.status.toLowerCase() === "tobedeleted";

/** Checks the row's `values` against `schema`. */
function recordOf(row: Row<never>, name: string, schema: z.ZodType<Fields>, values: object): FileRecord {
  const id = externalIdField.safeParse(row.cells.sourcedId);
  const record = {
    line: row.line,
    externalId: id.data ?? "",
    name: printable(name),
    email: "",
    fields: null,
  };
  if (row.problem !== null || !id.success)
    return { ...record, problem: row.problem ?? "The sourcedId is missing or isn't valid." };
  if (isDeleted(row)) return { ...record, problem: null };
  const { data, error } = schema.safeParse(values);
  const field = String(error?.issues[0]?.path[0]).replace("Day", " day");
  return data === undefined
    ? { ...record, problem: `The ${field} is missing or isn't valid.` }
    : { ...record, fields: data, problem: null };
}

const printable = (text: string) => text.replace(/\p{Cc}/gu, "").slice(0, 255);

/** Rows for which `read` returns null aren't for Lyceum. */
async function* chunksOf<Column extends string>(
  rows: AsyncIterable<TableRow<Column>[]>,
  read: (row: TableRow<Column>) => FileRecord | null,
): AsyncGenerator<FileRecord[]> {
  for await (const chunk of rows) yield chunk.flatMap((row) => read(row) ?? []);
}

const Day = dayField("A day");
const Term = z
  .object({ name: termField, firstDay: Day, lastDay: Day })
  .refine(({ firstDay, lastDay }) => firstDay <= lastDay, { path: ["lastDay"] });

export async function readTerms(roster: Roster, inChunks: InChunks): Promise<FileRecords> {
  const file = await roster("academicSessions", {
    required: ["sourcedId", "title", "type", "startDate", "endDate"],
    optional: ["status"],
  });
  const chunks = chunksOf(inChunks(file.rows), (row) => {
    const { title, type, startDate: firstDay, endDate: lastDay } = row.cells;
    if (type.toLowerCase() === "gradingperiod") return null;
    // Every year has a "Fall", and the names of terms must differ.
    const name = /\d{4}/.test(title) || title === "" ? title : `${title} ${firstDay.slice(0, 4)}`;
    return recordOf(row, name, Term, { name, firstDay, lastDay });
  });
  return { isBulk: file.isBulk, chunks };
}

const Course = z.object({ title: titleField, code: codeField, term: termField });

/** `termNamed` finds a term's name by its external id. */
export async function readCourses(
  roster: Roster,
  inChunks: InChunks,
  termNamed: (externalId: string) => string | undefined,
): Promise<FileRecords> {
  const courseCodes = new Map<string, string>();
  const catalog = await roster("courses", { required: ["sourcedId"], optional: ["courseCode"] });
  for await (const chunk of inChunks(catalog.rows))
    for (const { cells } of chunk) courseCodes.set(cells.sourcedId, cells.courseCode);

  const file = await roster("classes", {
    required: ["sourcedId", "title", "termSourcedIds"],
    optional: ["status", "classCode", "courseSourcedId"],
  });
  const used = new Set<string>();
  const chunks = chunksOf(inChunks(file.rows), (row) => {
    const { sourcedId, title, classCode, courseSourcedId, termSourcedIds } = row.cells;
    const term = termSourcedIds
      .split(",")
      .map((id) => termNamed(id.trim()))
      .find((name) => name !== undefined);
    const usual = (classCode || courseCodes.get(courseSourcedId) || sourcedId).slice(0, codeLengthMax);
    // The sections of a course often share its code, which must be unique in a term.
    const key = foldText(`${usual} ${term}`);
    const code = used.has(key) ? `${usual.slice(0, codeLengthMax - 9)}-${sourcedId.slice(-8)}` : usual;
    used.add(key);
    return recordOf(row, title, Course, { title, code, term });
  });
  return { isBulk: file.isBulk, chunks };
}

const Person = z.object({
  name: nameField,
  email: emailField.transform(foldEmail),
  role: z.string(),
  status: z.string(),
});

/** Administrators and families get no account: a roster makes no admins, and observers are linked by hand. */
const schoolRoles = new Map([
  ["teacher", "instructor"],
  ["student", "student"],
  ["aide", "student"],
]);

export async function readPeople(roster: Roster, inChunks: InChunks): Promise<FileRecords> {
  // Version 1.2 has the roles in their own file, and 1.1 in a column.
  const roles = new Map<string, string>();
  const roleFile = await roster("roles", {
    required: ["userSourcedId", "role"],
    optional: ["sourcedId", "status"],
  });
  for await (const chunk of inChunks(roleFile.rows))
    for (const { cells } of chunk.filter((row) => !isDeleted(row))) {
      const known = roles.get(cells.userSourcedId);
      const role = cells.role.toLowerCase();
      if (known !== "teacher" && (schoolRoles.has(role) || known === undefined))
        roles.set(cells.userSourcedId, role);
    }

  const file = await roster("users", {
    required: ["sourcedId", "givenName", "familyName", "email"],
    optional: ["status", "enabledUser", "role", "preferredGivenName", "preferredFamilyName"],
  });
  const chunks = chunksOf(inChunks(file.rows), (row) => {
    const { cells } = row;
    const given = roles.get(cells.sourcedId) ?? cells.role.toLowerCase();
    if (given !== "" && !schoolRoles.has(given) && !isDeleted(row)) return null;
    const name =
      `${cells.preferredGivenName || cells.givenName} ${cells.preferredFamilyName || cells.familyName}`.trim();
    const status = cells.enabledUser.toLowerCase() === "false" ? "removed" : "active";
    // Without a role, people keep theirs.
    const record = recordOf(row, name, Person, {
      name,
      email: cells.email,
      role: schoolRoles.get(given) ?? "",
      status,
    });
    return { ...record, email: record.fields?.email ?? printable(cells.email) };
  });
  return { isBulk: file.isBulk, chunks };
}

const Enrolment = z.object({ role: z.string(), status: z.string() });
const courseRoles = new Map([
  ["teacher", "instructor"],
  ["student", "student"],
  ["aide", "teaching_assistant"],
]);

/** `hasDropped` says whether an enrollment in this class that ends on this day is over early. */
export async function readEnrolments(
  roster: Roster,
  inChunks: InChunks,
  hasDropped: (classId: string, endDate: string) => boolean,
): Promise<FileRecords> {
  const file = await roster("enrollments", {
    required: ["sourcedId", "classSourcedId", "userSourcedId", "role"],
    optional: ["status", "endDate"],
  });
  const chunks = chunksOf(inChunks(file.rows), (row) => {
    const { classSourcedId, userSourcedId, role, endDate } = row.cells;
    if (["administrator", "proctor"].includes(role.toLowerCase())) return null;
    const status =
      Day.safeParse(endDate).success && hasDropped(classSourcedId, endDate) ? "removed" : "active";
    const record = recordOf(row, "", Enrolment, { role: courseRoles.get(role.toLowerCase()), status });
    return { ...record, parents: { course: printable(classSourcedId), person: printable(userSourcedId) } };
  });
  return { isBulk: file.isBulk, chunks };
}
