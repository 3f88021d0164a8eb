/** An assignment's rubric for the API, and the levels that were chosen for its grades. */

import type { Kysely } from "kysely";
import type { Choice } from "#slices/grading/api.ts";
import {
  bestOf,
  type ChosenLevel,
  chosenLevels,
  fromHundredths,
  type RubricRow,
  selectRubrics,
  shownCriteria,
} from "#slices/grading/api.ts";
import { peopleByIds } from "#slices/identity/api.ts";
import type { Rubric } from "../grading/grading-schema.ts";
import type { AssignmentsTables } from "../tables.ts";

type Db = Kysely<AssignmentsTables>;

/** The rubric for the API. */
export async function rubricOf(db: Db, row: RubricRow): Promise<Rubric> {
  const { criteria } = row;
  const people = await peopleByIds(db, [row.made_by]);
  return {
    assignmentId: row.activity_id,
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
  const ids = new Set(rows.flatMap((row) => (row.rubric_version === null ? [] : row.assignment_id)));
  const found =
    ids.size === 0
      ? []
      : await selectRubrics(db)
          .where("activity_id", "in", [...ids])
          .execute();
  const rubrics = new Map(found.map((row) => [`${row.activity_id} ${row.version}`, row.criteria]));
  return (row) =>
    chosenLevels(rubrics.get(`${row.assignment_id} ${row.rubric_version}`) ?? [], choicesOf(row));
}
