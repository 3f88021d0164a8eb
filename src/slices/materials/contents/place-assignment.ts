import type { Kysely } from "kysely";
import { z } from "zod";
import type { Contributors } from "#kernel/contributions/point.ts";
import { invalidField, Refusal } from "#kernel/declare/errors.ts";
import { activitiesByIds, isPlaceable, kindOf, setActivity } from "#slices/activities/api.ts";
import { courseIdField, hiddenModuleIds, idField, isCourseStaff } from "#slices/courses/api.ts";
import { moduleIdField, PlacedAssignment } from "../schema.ts";
import { type MaterialsTables, operation } from "../tables.ts";
import { makeRoom, requireModule } from "./contents.ts";

/** Adds an assignment to a module, moves it there, or removes it from the contents. The assignment itself stays. */
export const placeAssignment = operation({
  name: "materials.placeAssignment",
  summary: "Adds an assignment to a module, or removes it from the course materials.",
  kind: "command",
  input: z.strictObject({
    courseId: courseIdField,
    assignmentId: idField("the assignment"),
    placed: z.boolean().default(true).meta({
      description:
        "Set to false to remove the assignment from the course materials. The assignment itself stays.",
    }),
    moduleId: moduleIdField.default(null),
    beforeId: z.string().min(1).max(64).nullable().default(null).meta({
      description: "The material or assignment to place it before. Null for the end of the module.",
    }),
    showToStudents: z.boolean().default(false).meta({
      description:
        "Set to true to take published work out of a hidden module, so that students see it. Otherwise that is refused.",
    }),
  }),
  output: PlacedAssignment,
  policy: isCourseStaff,
  refusals: { module_full: "failed_precondition", would_show_to_students: "failed_precondition" },
  changesGrades: ({ input: { courseId, assignmentId } }) => ({
    courseId,
    activityIds: [assignmentId],
    onlyMakeUps: true,
    withTotals: true,
  }),
  async handle({ input, tx, slices }) {
    if (!input.showToStudents && (await wouldShow(tx, input)))
      throw new Refusal(
        "would_show_to_students",
        "Only its module hides this from students. Make it a draft first, or confirm that they should see it.",
      );
    return placeActivity(tx, slices, input);
  },
});

interface Placing {
  readonly courseId: string;
  readonly assignmentId: string;
  readonly placed: boolean;
  readonly moduleId: string | null;
  readonly beforeId: string | null;
}

/** Whether the activity is published, and would leave a hidden module for a place that doesn't hide it. */
async function wouldShow(
  tx: Kysely<MaterialsTables>,
  { courseId, assignmentId, placed, moduleId }: Placing,
): Promise<boolean> {
  const [row] = await activitiesByIds(tx, [assignmentId]);
  const hidden = new Set<string | null>(await hiddenModuleIds(tx, [courseId]));
  return row?.published === true && hidden.has(row.module_id) && !(placed && hidden.has(moduleId));
}

/** Refuses an activity or module that the course doesn't have, and a module that is full. */
export async function placeActivity(tx: Kysely<MaterialsTables>, slices: Contributors, input: Placing) {
  const { courseId, assignmentId, placed, beforeId } = input;
  const [row] = await activitiesByIds(tx, [assignmentId]);
  if (row?.course_id !== courseId || !isPlaceable(kindOf(slices, row), row))
    throw invalidField("assignmentId", "This course doesn't have this assignment or quiz.");
  const moduleId = await requireModule(tx, courseId, placed ? input.moduleId : null);
  const place = placed ? await makeRoom(tx, { id: assignmentId }, { courseId, moduleId, beforeId }) : 0;
  await setActivity(tx, assignmentId, { module_id: placed ? moduleId : null, place });
  return {
    assignmentId,
    moduleId: placed && moduleId !== "" ? moduleId : null,
    order: place,
    placed,
  };
}
