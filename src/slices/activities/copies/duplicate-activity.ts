/** Copies one activity with what belongs to it, through the same parts that copy a course. The copy is a draft. */

import { z } from "zod";
import { present } from "#base/assert.ts";
import { cleanLine } from "#base/folding.ts";
import { pathField } from "#contributions/subject.ts";
import { translator } from "#engines/translations/translations.ts";
import { gather } from "#kernel/contributions/point.ts";
import type { CoursePart } from "#kernel/declare/course-life.ts";
import { Refusal } from "#kernel/declare/errors.ts";
import { lineField } from "#kernel/declare/line-field.ts";
import type { Policy } from "#kernel/declare/policy.ts";
import { both } from "#kernel/declare/policy.ts";
import { translatable } from "#shared/languages.ts";
import type { FoundRow } from "#slices/courses/api.ts";
import {
  assignToOf,
  changedBy,
  copyStepOf,
  idField,
  insertAssignTo,
  isCourseStaff,
  plannedIds,
} from "#slices/courses/api.ts";
import { languageOf } from "#slices/identity/api.ts";
import { activitiesByIds, activitiesIn, setActivity } from "../activity/rows.ts";
import { shownActivity } from "../activity/shown-activities.ts";
import { topIdOf } from "../activity/visibility.ts";
import type { ActivityCommand } from "../kind.ts";
import { canBeDraft, canBeDuplicated, kindOf, pathsOf } from "../kind.ts";
import { isStaffOfActivity, readsWholeActivity } from "../policy.ts";
import { activityIdField, CourseActivity, titleLengthMax } from "../schema.ts";
import { loadTask } from "../standing/over.ts";
import type { ActivityRow } from "../tables.ts";
import { operation } from "../tables.ts";

/** The most rows that a duplicate can have. More wouldn't fit into one command. */
const rowsMax = 400;

/** Copies `row` into the course that the command's policy found, and returns the copy. */
async function copyInto(command: ActivityCommand, row: ActivityRow, title: string): Promise<ActivityRow> {
  const { tx, now, newId, actor, slices } = command;
  const { courseId } = command.found;
  const kind = kindOf(slices, row);
  if (!canBeDuplicated(kind, row))
    throw new Refusal("failed_precondition", `“${row.title}” can't be copied on its own.`);
  const isSameCourse = courseId === row.course_id;
  const family = (await activitiesIn(tx, [row.course_id])).filter((each) => topIdOf(each) === row.id);
  const read = (when: CoursePart["withActivity"], mentioned: string) =>
    gather(
      slices.flatMap(({ course }) => course?.parts ?? []).filter((part) => part.withActivity === when),
      async (part) => {
        const only = { activityIds: family.map(({ id }) => id), mentioned, slices, now };
        return [{ part, rows: await part.read({ db: tx as never, courseId: row.course_id, only }) }];
      },
    );
  const own = await read("always", "");
  const shared = isSameCourse ? [] : await read("if_mentioned", JSON.stringify(own.map(({ rows }) => rows)));
  const plan = [...shared, ...own];
  if (plan.reduce((sum, { rows }) => sum + rows.length, 0) > rowsMax)
    throw new Refusal(
      "too_large",
      "This needs too many questions or images to copy on its own. Export and import them, or copy the whole course.",
    );

  const newIds = new Map(plannedIds(plan).map((id) => [id, newId()]));
  // Within a course, what isn't copied is shared: sections, groups, modules, categories and questions.
  const newIdIfCopied = (id: string | null) =>
    id === null ? null : (newIds.get(id) ?? (isSameCourse ? id : null));
  const step = {
    ...copyStepOf(command, { courseId, by: changedBy(actor), newIds, shift: (at) => at }),
    newIdIfCopied,
    newIdOf: (id: string) => present(newIdIfCopied(id), "what is copied has a new id"),
  };
  for (const { part, rows } of plan) if (rows.length > 0) await part.write(step as never, rows as never);

  const id = step.newIdOf(row.id);
  await setActivity(tx, id, {
    title,
    // A duplicate replaces nothing. Otherwise publishing it would change the grades of other work.
    replaces: null,
    duplicate_of_id: isSameCourse ? row.id : null,
    // In another course too, so that two sections' versions that are copied one by one still belong together.
    first_id: row.first_id ?? row.id,
    ...(canBeDraft(kind) ? { published: false } : { posted: false }),
    // In its own course, it has the original's place, and follows it because it's newer.
    ...(!isSameCourse && { module_id: null }),
    // There, the files that an original arrives with are its own task.
    ...(!isSameCourse &&
      row.first_id === null && { earlier_hashes: (await loadTask({ database: tx, slices }, row)).hashes }),
  });
  if (isSameCourse)
    await insertAssignTo(
      command,
      { courseId, id, groupSetId: row.group_set_id },
      await assignToOf(tx, courseId, row.id),
    );
  const copy = present((await activitiesByIds(tx, [id]))[0], "it was just copied");
  await kind.announce?.(command, copy, "copied");
  return copy;
}

const refusals = { too_large: "failed_precondition" } as const;

export const duplicateActivity = operation({
  name: "activities.duplicateActivity",
  summary: "Makes a draft with the same settings as an activity of any kind, without students' work.",
  kind: "command",
  input: z.strictObject({
    activityId: activityIdField,
    title: lineField(
      titleLengthMax,
      "The title of the copy. Default: the same, marked as a copy.",
    ).optional(),
  }),
  output: CourseActivity,
  policy: isStaffOfActivity,
  refusals,
  async handle(context) {
    const { input, found, tx, actor } = context;
    const title = [...found.row.title].slice(0, titleLengthMax - 40).join("");
    const translate = translator(await languageOf(tx, changedBy(actor)));
    const copy = await copyInto(
      context,
      found.row,
      cleanLine(input.title ?? translate(translatable(`${title} (copy)`))),
    );
    return shownActivity(context, copy.id);
  },
});

/** The actor must teach both courses. The source can be archived, but the course that gets the copy can't. */
const teachesBoth: Policy<
  { readonly activityId: string; readonly toCourseId: string },
  FoundRow<ActivityRow>
> = {
  claim: "teaches the activity's course, and the one to copy it to",
  async decide(question) {
    const source = await readsWholeActivity.decide(question);
    if (!source.allowed) return source;
    const target = await isCourseStaff.decide({
      ...question,
      input: { courseId: question.input.toCourseId },
    });
    return target.allowed
      ? both({ ...target, found: { ...target.found, row: source.found.row } }, source)
      : target;
  },
};

/** The copy includes images and questions. Sections, groups and the category belong to the old course, so they aren't copied. */
export const copyActivity = operation({
  name: "activities.copyActivity",
  summary: "Copies an activity of any kind to another course that you teach, as a draft.",
  kind: "command",
  input: z.strictObject({ activityId: activityIdField, toCourseId: idField("the course to copy it to") }),
  output: z.object({ activityId: z.string(), path: pathField }),
  policy: teachesBoth,
  refusals,
  async handle(context) {
    const copy = await copyInto(context, context.found.row, context.found.row.title);
    return { activityId: copy.id, path: pathsOf(kindOf(context.slices, copy), copy).path };
  },
});
