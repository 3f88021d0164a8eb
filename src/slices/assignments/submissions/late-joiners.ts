/** Students who joined the course after work was due. It isn't missing, so counts of missing work leave them out. */
import type { Kysely } from "kysely";
import { markKey, studentsSince } from "#slices/courses/api.ts";
import { isExpectedOf } from "../deadlines/dates.ts";
import { datesOf, extensionKey, extensionsOf } from "../deadlines/extensions.ts";
import type { AssignmentsTables } from "../tables.ts";
import { workThatCounts } from "./belonging.ts";
import type { AssignmentFacts } from "./work-states.ts";

/** How many students without a submission joined after the due date, by assignment. Groups always have members. */
export async function joinedTooLate(
  db: Kysely<AssignmentsTables>,
  courseId: string,
  assignments: readonly AssignmentFacts[],
  among: ReadonlySet<string> | undefined,
): Promise<ReadonlyMap<string, number>> {
  const students = (await studentsSince(db, courseId)).filter(({ personId }) => among?.has(personId) ?? true);
  const late = assignments
    .filter(({ group_set_id }) => group_set_id === null)
    .flatMap((row) =>
      students
        .filter(({ since }) => !isExpectedOf({ since, lacksGroup: false }, datesOf(row, undefined)))
        .map(({ personId, since }) => ({ row, personId, since })),
    );
  if (late.length === 0) return new Map();
  const ids = [...new Set(late.map(({ row }) => row.id))];
  const studentIds = [...new Set(late.map(({ personId }) => personId))];
  const work = await workThatCounts(db, { assignments: ids, studentIds });
  const extensions = await extensionsOf(db, ids, studentIds);
  const spared = late.filter(({ row, personId, since }) => {
    const dates = datesOf(row, extensions.get(extensionKey(row.id, personId)));
    const isHandedIn = work.get(markKey(row.id, personId))?.isWithdrawn === false;
    return !isHandedIn && !isExpectedOf({ since, lacksGroup: false }, dates);
  });
  return new Map([...Map.groupBy(spared, ({ row }) => row.id)].map(([id, each]) => [id, each.length]));
}
