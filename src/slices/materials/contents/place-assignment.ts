import type { Kysely } from "kysely";
import { z } from "zod";
import { courseContents } from "#contributions/contents.ts";
import { type Contributors, gather } from "#kernel/contributions/point.ts";
import { Refusal } from "#kernel/declare/errors.ts";
import { courseIdField, hiddenModuleIds, idField, teachesCourse } from "#slices/courses/api.ts";
import { moduleIdField, PlacedAssignment } from "../schema.ts";
import { type MaterialsTables, operation } from "../tables.ts";
import { makeRoom, requireModule } from "./contents.ts";
import { hiddenActivities } from "./hidden-activities.ts";
import { requireActivity } from "./on-assignments.ts";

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
  policy: teachesCourse,
  refusals: { module_full: "failed_precondition", would_show_to_students: "failed_precondition" },
  async handle({ input, tx, slices }) {
    if (!input.showToStudents && (await wouldShow(tx, slices, input)))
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
  slices: Contributors,
  { courseId, assignmentId, placed, moduleId }: Placing,
): Promise<boolean> {
  if (!(await hiddenActivities(tx, [courseId])).has(assignmentId)) return false;
  if (placed && (await hiddenModuleIds(tx, [courseId])).some((id) => id === moduleId)) return false;
  // Our own row follows the event log, so it may not know yet that the activity was just published.
  const activities = await gather(courseContents.of(slices), ({ inCourse }) => inCourse(tx, courseId));
  return activities.some(({ id, isDraft }) => id === assignmentId && !isDraft);
}

/** Refuses an activity or module that the course doesn't have, and a module that is full. */
export async function placeActivity(tx: Kysely<MaterialsTables>, slices: Contributors, input: Placing) {
  const { courseId, assignmentId, placed, beforeId } = input;
  await requireActivity(tx, slices, { courseId, id: assignmentId });
  const moduleId = await requireModule(tx, courseId, placed ? input.moduleId : null);
  const place = placed ? await makeRoom(tx, { id: assignmentId }, { courseId, moduleId, beforeId }) : 0;
  const changes = { placed, module_id: moduleId, place } as const;
  await tx.updateTable("course_assignments").set(changes).where("assignment_id", "=", assignmentId).execute();
  return {
    assignmentId,
    moduleId: placed && moduleId !== "" ? moduleId : null,
    order: place,
    placed,
  };
}
