/** Reads and writes rubrics, and the levels that were chosen for grades. */

import type { Kysely } from "kysely";
import { cleanLine } from "#base/folding.ts";
import { invalidField, Refusal } from "#kernel/declare/errors.ts";
import type { Choice, Criterion } from "#slices/grading/api.ts";
import {
  bestOf,
  type ChosenLevel,
  chosenLevels,
  fromHundredths,
  shownCriteria,
  toHundredths,
} from "#slices/grading/api.ts";
import { peopleByIds } from "#slices/identity/api.ts";
import type { CriterionInput, Rubric } from "../grading/grading-schema.ts";
import type { RubricsTable } from "../grading/grading-tables.ts";
import type { AssignmentsTables } from "../tables.ts";

type Db = Kysely<AssignmentsTables>;

export interface StoredRubric {
  readonly row: RubricsTable;
  readonly criteria: readonly Criterion[];
}

/** The current rubric, and the one that is proposed or being applied. */
export interface RubricsInForce {
  readonly current: StoredRubric | null;
  readonly next: StoredRubric | null;
}

export async function rubricsInForce(db: Db, assignmentId: string): Promise<RubricsInForce> {
  const rows = await db
    .selectFrom("rubrics")
    .selectAll()
    .where("assignment_id", "=", assignmentId)
    .where("state", "!=", "past")
    .execute();
  const find = (...states: RubricsTable["state"][]) => {
    const row = rows.find(({ state }) => states.includes(state));
    return row === undefined ? null : storedRubric(row);
  };
  return { current: find("current"), next: find("proposed", "applying") };
}

/** The current rubric, or null if grading goes by points. */
export async function currentRubric(db: Db, assignmentId: string): Promise<StoredRubric | null> {
  const { current } = await rubricsInForce(db, assignmentId);
  return current === null || current.criteria.length === 0 ? null : current;
}

export function storedRubric(row: RubricsTable): StoredRubric {
  return { row, criteria: row.criteria };
}

/** The highest version that the assignment's rubric ever had, 0 before the first. */
export async function latestVersion(db: Db, assignmentId: string): Promise<number> {
  const { version } = await db
    .selectFrom("rubrics")
    .select(({ fn }) => fn.max<number | null>("version").as("version"))
    .where("assignment_id", "=", assignmentId)
    .executeTakeFirstOrThrow();
  return Number(version ?? 0);
}

/** The given criteria, with ids for new ones. Refuses ids that the rubric doesn't have. */
export function criteriaOf(
  given: readonly CriterionInput[],
  present: readonly Criterion[],
  newId: () => string,
): Criterion[] {
  const usedIds = new Set<string>();
  const once = (id: string, field: string) => {
    if (usedIds.has(id)) throw invalidField(field, "This id is used twice.");
    usedIds.add(id);
    return id;
  };
  return given.map((criterion, at) => {
    const before = present.find(({ criterionId }) => criterionId === criterion.criterionId);
    if (criterion.criterionId !== undefined && before === undefined)
      throw invalidField(
        `criteria.${at}.criterionId`,
        "The rubric doesn't have this criterion. Leave out the id to add a new one.",
      );
    return {
      criterionId: once(criterion.criterionId ?? newId(), `criteria.${at}.criterionId`),
      title: cleanLine(criterion.title),
      description: criterion.description,
      levels: criterion.levels.map((level, levelAt) => {
        const field = `criteria.${at}.levels.${levelAt}.levelId`;
        if (level.levelId !== undefined && !before?.levels.some(({ levelId }) => levelId === level.levelId))
          throw invalidField(
            field,
            "The criterion doesn't have this level. Leave out the id to add a new one.",
          );
        return {
          levelId: once(level.levelId ?? newId(), field),
          title: cleanLine(level.title),
          description: level.description,
          hundredths: toHundredths(level.points),
        };
      }),
    };
  });
}

/** The rubric for the API. */
export async function rubricOf(db: Db, { row, criteria }: StoredRubric): Promise<Rubric> {
  const people = await peopleByIds(db, [row.made_by]);
  return {
    assignmentId: row.assignment_id,
    version: row.version,
    state: row.state,
    criteria: shownCriteria(criteria),
    pointsMax: fromHundredths(row.points_max_hundredths),
    testPoints: criteria.length === 0 ? 0 : fromHundredths(row.points_max_hundredths - bestOf(criteria)),
    grades: row.grades,
    gradesDone: row.grades_done,
    madeBy: { personId: row.made_by, name: people.get(row.made_by)?.name ?? "" },
    madeAt: row.made_at,
  };
}

/** The columns that hold the chosen levels. */
export interface LeveledRow {
  readonly assignment_id: string;
  readonly levels: readonly Choice[] | null;
  readonly rubric_version: number | null;
}

export function choicesOf({ levels }: Pick<LeveledRow, "levels">): readonly Choice[] {
  return levels ?? [];
}

/** Reads the levels of many rows as they were when chosen, loading each rubric once. */
export async function levelReader(
  db: Db,
  rows: readonly LeveledRow[],
): Promise<(row: LeveledRow) => ChosenLevel[]> {
  const keys = new Map(
    rows.flatMap((row) =>
      row.rubric_version === null ? [] : [[`${row.assignment_id} ${row.rubric_version}`, row] as const],
    ),
  );
  const rubrics = new Map<string, readonly Criterion[]>();
  if (keys.size > 0) {
    const found = await db
      .selectFrom("rubrics")
      .selectAll()
      .where("assignment_id", "in", [...new Set([...keys.values()].map((row) => row.assignment_id))])
      .execute();
    for (const row of found)
      if (keys.has(`${row.assignment_id} ${row.version}`))
        rubrics.set(`${row.assignment_id} ${row.version}`, storedRubric(row).criteria);
  }
  return (row) =>
    chosenLevels(rubrics.get(`${row.assignment_id} ${row.rubric_version}`) ?? [], choicesOf(row));
}

/** Refuses while grades are moving to another rubric, because a new one could be missed. */
export function refuseWhileApplying({ next }: RubricsInForce): void {
  if (next?.row.state === "applying")
    throw new Refusal(
      "rubric_changing",
      `The rubric is being changed: ${next.row.grades_done} of ${next.row.grades} grades are updated. Try again in a moment.`,
      { kind: "conflict" },
    );
}
