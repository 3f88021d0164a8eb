import { z } from "zod";
import { cleanLine } from "#base/folding.ts";
import type { Actor } from "#kernel/declare/actor.ts";
import { Refusal } from "#kernel/declare/errors.ts";
import type { Step } from "#kernel/declare/step.ts";
import { outlineChanged } from "../events.ts";
import { isCourseStaff } from "../policy.ts";
import {
  CourseModule,
  courseIdField,
  idField,
  modulesMax,
  moduleTitleField,
  publishedField,
  summaryField,
} from "../schema.ts";
import { type CourseModulesTable, type CoursesTables, operation } from "../tables.ts";
import { changedBy } from "../versions.ts";
import { moduleOfRow } from "./outline.ts";
import { lastModulePosition, requireHeading } from "./outline-order.ts";

/** Adds a module as the last one under a heading, or before the first heading. */
export const createModule = operation({
  name: "courses.createModule",
  summary: "Adds a module to a course, as the last one under a heading.",
  kind: "command",
  input: z.strictObject({
    courseId: courseIdField,
    headingId: idField("the heading to add it to. Leave out for none").nullable().default(null),
    title: moduleTitleField,
    summary: summaryField.default(""),
    published: publishedField.default(true),
  }),
  output: CourseModule,
  policy: isCourseStaff,
  refusals: { outline_full: "failed_precondition" },
  handle: async (context) => moduleOfRow(await addModule(context, context.newId(), context.input)),
});

/** Adds the row and sends the event. Refuses if the outline is full. */
export async function addModule(
  { actor, tx, now, emit }: Step<CoursesTables> & { readonly actor: Actor },
  id: string,
  input: Pick<CourseModule, "courseId" | "headingId" | "title" | "summary"> & { readonly published: boolean },
): Promise<CourseModulesTable> {
  const { courseId, headingId } = input;
  if (headingId !== null) await requireHeading(tx, courseId, headingId);
  const { count } = await tx
    .selectFrom("course_modules")
    .select((each) => each.fn.countAll<number>().as("count"))
    .where("course_id", "=", courseId)
    .executeTakeFirstOrThrow();
  if (Number(count) >= modulesMax)
    throw new Refusal(
      "outline_full",
      `A course can have at most ${modulesMax} modules, including removed ones.`,
    );
  const row = {
    id,
    course_id: courseId,
    heading_id: headingId,
    title: cleanLine(input.title),
    summary: input.summary,
    published: input.published,
    position: (await lastModulePosition(tx, courseId, headingId)) + 1,
    version: 1,
    updated_by: changedBy(actor),
    updated_at: now,
    removed_at: null,
  } as const;
  await tx.insertInto("course_modules").values(row).execute();
  emit(outlineChanged, { courseId });
  return row;
}
