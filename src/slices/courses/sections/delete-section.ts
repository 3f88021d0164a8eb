import { z } from "zod";
import { jobFor } from "#kernel/declare/job.ts";
import type { Step } from "#kernel/declare/step.ts";
import { managesCourseOfSection } from "../members/member-policy.ts";
import type { AssignStep } from "../obligations/terms.ts";
import { type CoursesTables, operation } from "../tables.ts";
import { setSections } from "./section-members.ts";
import { sectionIdField } from "./section-schema.ts";
import { sectionIdsByPerson } from "./sections-of-people.ts";

const peopleAtOnce = 100;

/**
 * The section's invitation links still lead to the course. Assistants who were limited to it stay limited, even if they have no
 * section left.
 */
export const deleteSection = operation({
  name: "courses.deleteSection",
  summary: "Deletes a section. Its people stay in the course and keep their work.",
  kind: "command",
  input: z.strictObject({ sectionId: sectionIdField }),
  output: z.object({}),
  policy: managesCourseOfSection,
  changesGrades: ({ found: { courseId } }) => ({ courseId }),
  async handle(context) {
    const { id, course_id: courseId } = context.found.row;
    if (await deleteSomeOfSection(context, courseId, id))
      await context.enqueue(deleteSectionJob, { courseId, id });
    return {};
  },
});

export const deleteSectionJob = jobFor<CoursesTables>()({
  name: "courses.deleteLargeSection",
  title: "Delete a large section",
  inputSchema: z.object({ courseId: z.string(), id: z.string() }),
  async run({ input: { courseId, id }, write, services: { slices } }) {
    let hasMore = true;
    while (hasMore) hasMore = await write((step) => deleteSomeOfSection({ ...step, slices }, courseId, id));
    return {};
  },
});

/** Takes some people out of the section, and deletes it once it's empty. Returns whether there are more. */
export async function deleteSomeOfSection(
  step: Step<CoursesTables> & Pick<AssignStep, "slices">,
  courseId: string,
  id: string,
): Promise<boolean> {
  const { tx } = step;
  const members = [...(await sectionIdsByPerson(tx, [courseId]))].filter(([, ids]) => ids.includes(id));
  const remaining = new Map(
    members.slice(0, peopleAtOnce).map(([personId, ids]) => [personId, ids.filter((each) => each !== id)]),
  );
  await setSections(step, courseId, remaining, id);
  if (members.length > peopleAtOnce) return true;
  await tx
    .updateTable("course_links")
    .set({ section_id: null })
    .where("course_id", "=", courseId)
    .where("section_id", "=", id)
    .execute();
  await tx.deleteFrom("sections").where("id", "=", id).execute();
  return false;
}
