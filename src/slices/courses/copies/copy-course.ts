import { z } from "zod";
import { cleanLine } from "#base/folding.ts";
import { chosenOf } from "#contributions/course-setup.ts";
import { Refusal } from "#kernel/declare/errors.ts";
import { freshLife } from "../course/courses.ts";
import { codeTaken } from "../course/create-course.ts";
import { foldKey } from "../course/keys.ts";
import { newJoinCode } from "../members/join-code.ts";
import { copiesCourse } from "../policy.ts";
import { CourseCopy, codeField, copiesOpenMax, copyFields, termField, titleField } from "../schema.ts";
import { operation } from "../tables.ts";
import { changedBy } from "../versions.ts";
import { copiesOf } from "./copies.ts";
import { makeCopy } from "./make-copy.ts";
import { wholeWeeks } from "./shifted-dates.ts";

/** Starts to copy a course, without people and their work. The new course appears as a draft once it is complete. */
export const copyCourse = operation({
  name: "courses.copyCourse",
  summary: "Copies a course into a new one and moves its dates. People and their work aren't copied.",
  kind: "command",
  input: z.strictObject({
    ...copyFields,
    code: codeField,
    term: termField,
    title: titleField
      .optional()
      .meta({ description: "The title of the new course. Default: the same title." }),
  }),
  output: CourseCopy,
  policy: copiesCourse,
  refusals: { course_code_taken: "conflict", too_many_copies: "failed_precondition" },
  async handle({ input, actor, tx, now, newId, random, enqueue, slices }) {
    const by = changedBy(actor);
    const { open } = await tx
      .selectFrom("course_copies")
      .select((each) => each.fn.countAll<number>().as("open"))
      .where("asked_by", "=", by)
      .where("ended_at", "is", null)
      .executeTakeFirstOrThrow();
    if (Number(open) >= copiesOpenMax)
      throw new Refusal(
        "too_many_copies",
        `You're already copying ${copiesOpenMax} courses. Wait until one is done.`,
      );
    const source = await tx
      .selectFrom("courses")
      .selectAll()
      .where("id", "=", input.courseId)
      .executeTakeFirstOrThrow();
    const course = {
      ...source,
      ...freshLife(false),
      id: newId(),
      code: cleanLine(input.code),
      code_key: foldKey(input.code),
      term: cleanLine(input.term),
      term_key: foldKey(input.term),
      title: cleanLine(input.title ?? source.title),
      join_code: newJoinCode(random),
      staged: true,
      version: 1,
      created_by: by,
      created_at: now,
      updated_by: by,
      updated_at: now,
    } as const;
    const inserted = await tx
      .insertInto("courses")
      .values(course)
      .onConflict((conflict) => conflict.columns(["code_key", "term_key"]).doNothing())
      .returning("id")
      .executeTakeFirst();
    if (inserted === undefined) throw await codeTaken(tx, course.code, course.term);
    const copy = {
      id: newId(),
      source_id: source.id,
      course_id: course.id,
      asked_by: by,
      asked_at: now,
      choices: chosenOf(slices, input.choices),
      shift_days: input.keepWeekdays ? wholeWeeks(input.shiftDays) : input.shiftDays,
      state: "waiting",
      done: 0,
      total: null,
      reason: null,
      ended_at: null,
      notes: [],
    } as const;
    await tx.insertInto("course_copies").values(copy).execute();
    await enqueue(makeCopy, { copyId: copy.id }, { courseId: source.id });
    const [output] = await copiesOf(tx, [copy]);
    return output as CourseCopy;
  },
});
