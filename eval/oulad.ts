/** Reads the tables of the Open University Learning Analytics Dataset (Kuzilek, Hlosta and Zdrahal, 2017). */
import { join } from "node:path";
import { parse } from "csv-parse/sync";
import { dayMs } from "#base/time-units.ts";
import type { WorkRecord } from "#contributions/gradebook.ts";
import type { FinishedClass } from "#slices/progress/help/model.ts";
import { BadInput, readText } from "./inputs.ts";

/** One course in one term. */
export interface OuladClass extends FinishedClass {
  /** Such as `2014J`. Sorts by time. */
  readonly term: string;
  /** By student. The model never sees these. */
  readonly attributes: ReadonlyMap<string, Readonly<Record<string, string>>>;
}

type Row = Readonly<Record<string, string>>;

const course = ["code_module", "code_presentation"];
const attributeNames = ["gender", "age_band", "disability", "imd_band", "highest_education"];

/** Days count from the start of each course, so every class starts at time 0. */
export async function readOulad(folder: string): Promise<OuladClass[]> {
  const table = (name: string, columns: readonly string[]) => readTable(join(folder, `${name}.csv`), columns);
  const classOf = (row: Row) => `${row.code_module} ${row.code_presentation}`;
  const students = await table("studentInfo", [...course, "id_student", "final_result"]);
  const assessments = Map.groupBy(await table("assessments", [...course, "id_assessment", "date"]), classOf);
  const registrations = new Map(
    (await table("studentRegistration", [...course, "id_student", "date_unregistration"])).map((row) => [
      `${classOf(row)} ${row.id_student}`,
      row,
    ]),
  );
  const results = new Map(
    (await table("studentAssessment", ["id_assessment", "id_student", "date_submitted", "score"])).map(
      (row) => [`${row.id_assessment} ${row.id_student}`, row],
    ),
  );
  return [...Map.groupBy(students, classOf)].map(([courseId, rows]) => {
    // The result of the exam is the outcome.
    const coursework = (assessments.get(courseId) ?? []).filter((row) => row.assessment_type !== "Exam");
    const failed = rows.filter(({ final_result }) => final_result === "Fail" || final_result === "Withdrawn");
    return {
      courseId,
      code: rows[0]?.code_module ?? "",
      term: rows[0]?.code_presentation ?? "",
      startedAt: 0,
      endedAt: Number.MAX_SAFE_INTEGER,
      students: rows.map(({ id_student: personId = "", num_of_prev_attempts }) => {
        const registration = registrations.get(`${courseId} ${personId}`);
        return {
          personId,
          since: timeOf(registration?.date_registration) ?? 0,
          leftAt: timeOf(registration?.date_unregistration),
          earlierAttempts: numberOf(num_of_prev_attempts) ?? 0,
          work: coursework.map((row) => workOf(row, results.get(`${row.id_assessment} ${personId}`))),
        };
      }),
      unsuccessful: new Set(failed.map(({ id_student = "" }) => id_student)),
      attributes: new Map(rows.map((row) => [row.id_student ?? "", attributesOf(row)])),
    };
  });
}

/** The data doesn't say when work was graded, so a grade counts from the day of its submission. */
function workOf(assessment: Row, result: Row | undefined): WorkRecord {
  const submittedAt = timeOf(result?.date_submitted);
  const percent = numberOf(result?.score);
  return {
    columnId: assessment.id_assessment ?? "",
    pointsMax: numberOf(assessment.weight) ?? 0,
    dueAt: timeOf(assessment.date),
    submittedAt,
    gradedAt: percent === null ? null : submittedAt,
    percent,
  };
}

function attributesOf(row: Row): Record<string, string> {
  return Object.fromEntries(
    attributeNames.flatMap((name) => (isEmpty(row[name]) ? [] : [[name, row[name]]])),
  );
}

const isEmpty = (cell: string | undefined) => cell === undefined || cell === "" || cell === "?";

function numberOf(cell: string | undefined): number | null {
  if (isEmpty(cell)) return null;
  if (!Number.isFinite(Number(cell))) throw new BadInput(`"${cell}" isn't a number.`);
  return Number(cell);
}

function timeOf(cell: string | undefined): number | null {
  const days = numberOf(cell);
  return days === null ? null : days * dayMs;
}

async function readTable(file: string, columns: readonly string[]): Promise<Row[]> {
  const text = await readText(file);
  let rows: Row[];
  try {
    rows = parse<Row>(text, { columns: true, skip_empty_lines: true, trim: true });
  } catch (error) {
    throw new BadInput(`${file}: ${error instanceof Error ? error.message : "This isn't a CSV file."}`);
  }
  const lacking = columns.filter((name) => rows[0]?.[name] === undefined);
  if (lacking.length > 0) throw new BadInput(`${file} needs rows with these columns: ${lacking.join(", ")}.`);
  return rows;
}
