import { z } from "zod";
import { changedBy } from "#kernel/declare/actor.ts";
import { invalidField } from "#kernel/declare/errors.ts";
import { lineField } from "#kernel/declare/line-field.ts";
import { refusalOfDecision } from "#kernel/declare/policy.ts";
import { courseIdField, denyWholeCourse, idField, isLimited, rolesIn } from "#slices/courses/api.ts";
import { pinSkill } from "#slices/practice/api.ts";
import { contactedMax, DecisionTopic } from "../dashboard/schema.ts";
import { subjectTitles } from "../dashboard/subjects.ts";
import { messageSent } from "../events.ts";
import { seesEverybodysProgress } from "../policy.ts";
import { studentIdField } from "../schema.ts";
import { operation } from "../tables.ts";
import { bodyLengthMax, InterventionAction, titleLengthMax } from "./schema.ts";

const Input = z.strictObject({
  courseId: courseIdField,
  action: InterventionAction,
  topic: DecisionTopic.default("needs_help"),
  subjectId: idField("the work, module or skill that the topic is about").optional(),
  studentIds: z
    .array(studentIdField)
    .max(contactedMax)
    .default([])
    .meta({ description: "Who it's for. Leave it empty for `practice`." }),
  title: lineField(titleLengthMax, "The subject line of a message.").optional(),
  body: z
    .string()
    .trim()
    .min(1)
    .max(bodyLengthMax)
    .optional()
    .meta({ description: "A message's plain text." }),
});

/** Takes an action and records it. Students only learn what was written to them, never why or who else got it. */
export const recordIntervention = operation({
  name: "progress.recordIntervention",
  summary:
    "Writes to students, records a conversation or pins practice, so that you can see 14 days later what changed.",
  kind: "command",
  input: Input,
  output: z.object({ interventionId: z.string() }),
  policy: seesEverybodysProgress,
  async handle(context) {
    const { input, actor, tx, now, newId, emit, slices } = context;
    const { courseId, action, topic, subjectId = "", title = "", body = "" } = input;
    requireFieldsOfAction(input);
    if (action === "practice" && isLimited(context.found.access)) throw refusalOfDecision(denyWholeCourse);
    const subjects = await subjectTitles({ db: tx, slices }, courseId, topic);
    if (topic === "needs_help" ? subjectId !== "" : !subjects.has(subjectId))
      throw invalidField("subjectId", "This course doesn't have this work, module or skill for this topic.");
    const studentIds = [...new Set(input.studentIds)];
    const roles = await rolesIn(tx, courseId, studentIds);
    if (studentIds.some((id) => roles.get(id) !== "student"))
      throw invalidField(
        "studentIds",
        "One of these people isn't a student of the course. Refresh the page.",
      );
    const interventionId = newId();
    await tx
      .insertInto("interventions")
      .values({
        id: interventionId,
        course_id: courseId,
        action,
        topic,
        subject_id: subjectId,
        title,
        body,
        created_by: changedBy(actor),
        created_at: now,
      })
      .execute();
    if (action === "practice") await pinSkill(context, { courseId, skillId: subjectId });
    else
      await tx
        .insertInto("intervention_students")
        .values(studentIds.map((student_id) => ({ intervention_id: interventionId, student_id })))
        .execute();
    if (action === "message") emit(messageSent, { interventionId, courseId });
    return { interventionId };
  },
});

function requireFieldsOfAction({ action, topic, studentIds, title, body }: z.output<typeof Input>): void {
  if (action === "practice" && topic !== "weak_skill")
    throw invalidField("topic", "Practice can only be pinned for a skill.");
  if (action === "practice" && studentIds.length > 0)
    throw invalidField("studentIds", "Practice is pinned for the whole class. Leave out the students.");
  if (action !== "practice" && studentIds.length === 0)
    throw invalidField("studentIds", "Choose at least one student.");
  for (const [field, value] of Object.entries({ title, body })) {
    if (action === "message" && value === undefined) throw invalidField(field, "A message needs this.");
    if (action !== "message" && value !== undefined) throw invalidField(field, "Only a message has this.");
  }
}
