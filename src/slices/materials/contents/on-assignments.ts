/** Follows the event log to know which activities there are and who has completed them. We only keep ids. */
import type { Kysely } from "kysely";
import { type ActivityChange, courseContents } from "#contributions/contents.ts";
import { tablesOf } from "#engines/store/port.ts";
import type { Contributors } from "#kernel/contributions/point.ts";
import { invalidField } from "#kernel/declare/errors.ts";
import type { ClusterSubscriber } from "#kernel/declare/subscriber.ts";
import { hideWhatRequired } from "../revisions/shown-revisions.ts";
import type { MaterialsTables } from "../tables.ts";

const rulesOf = (slices: Contributors) => courseContents.of(slices).flatMap(({ changes }) => changes);

/** Its stored name and its tables say "assignment", because those were the first activities. */
export const onAssignments: ClusterSubscriber = {
  where: "once",
  name: "materials.onAssignments",
  events: (slices) => rulesOf(slices).flatMap(({ events }) => events),
  async take({ database, slices, event }) {
    // An empty list is invalid SQL, which would stop this subscriber for all courses.
    for (const change of rulesOf(slices).flatMap((rule) => rule.read(event) ?? []))
      if (!("studentIds" in change) || change.studentIds.length > 0)
        await queryFor(tablesOf<MaterialsTables>(database), change).execute();
  },
};

/** Refuses an activity that the course doesn't have. A new one gets its row here, if the subscriber is still behind. */
export async function requireActivity(
  tx: Kysely<MaterialsTables>,
  slices: Contributors,
  { courseId, id }: Pick<ActivityChange, "courseId" | "id">,
): Promise<void> {
  const row = await tx
    .selectFrom("course_assignments")
    .select("assignment_id")
    .where("assignment_id", "=", id)
    .where("course_id", "=", courseId)
    .executeTakeFirst();
  if (row !== undefined) return;
  for (const { inCourse } of courseContents.of(slices)) {
    const found = (await inCourse(tx, courseId)).find((activity) => activity.id === id);
    if (found === undefined) continue;
    await queryFor(tx, { courseId, id, change: found.isDraft ? "drafted" : "published" }).execute();
    return;
  }
  throw invalidField("assignmentId", "This course doesn't have this assignment or quiz.");
}

function queryFor(tx: Kysely<MaterialsTables>, activity: ActivityChange): { execute(): Promise<unknown> } {
  const { id: assignment_id, courseId: course_id } = activity;
  switch (activity.change) {
    case "drafted":
    case "published": {
      const published = activity.change === "published";
      return tx
        .insertInto("course_assignments")
        .values({ assignment_id, course_id, published, placed: false, module_id: "", place: 0 })
        .onConflict((conflict) => conflict.column("assignment_id").doUpdateSet({ published }));
    }
    case "deleted":
      return {
        async execute() {
          await hideWhatRequired(tx, activity);
          // Otherwise the materials that wait for it would never open.
          await tx
            .deleteFrom("material_prerequisites")
            .where("course_id", "=", course_id)
            .where("required_id", "=", assignment_id)
            .execute();
          await tx.deleteFrom("course_assignments").where("assignment_id", "=", assignment_id).execute();
        },
      };
    case "completed": {
      const names_hidden = activity.hidesNames;
      return tx
        .insertInto("assignments_submitted")
        .values(
          activity.studentIds.map((person_id) => ({ person_id, course_id, assignment_id, names_hidden })),
        )
        .onConflict((conflict) => conflict.doNothing());
    }
    case "withdrawn":
      return tx
        .deleteFrom("assignments_submitted")
        .where("course_id", "=", course_id)
        .where("assignment_id", "=", assignment_id)
        .where("person_id", "in", activity.studentIds);
    case "names_hidden":
    case "names_shown":
      return tx
        .updateTable("assignments_submitted")
        .set({ names_hidden: activity.change === "names_hidden" })
        .where("course_id", "=", course_id)
        .where("assignment_id", "=", assignment_id);
  }
}
