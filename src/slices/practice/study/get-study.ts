/** The Study page, and the exam that a student prepares for. */

import { z } from "zod";
import { dayMs } from "#base/time-units.ts";
import { pathField } from "#contributions/subject.ts";
import { isToldToOthers, seesPrivateRows } from "#kernel/access/view.ts";
import { invalidField } from "#kernel/declare/errors.ts";
import { instantField } from "#kernel/declare/instant-field.ts";
import { personOf } from "#kernel/declare/policy.ts";
import { courseIdField, teaches } from "#slices/courses/api.ts";
import { ListedProblem } from "#slices/problems/api.ts";
import { masteryLevels, moduleTitles } from "#slices/skills/api.ts";
import { chooseNextStep } from "../path/get-next-step.ts";
import type { NextStep } from "../path/next-steps.ts";
import { practicesInCourse } from "../policy.ts";
import { practicingOf } from "../rounds/rounds.ts";
import { operation } from "../tables.ts";
import { examsByCourse, planOf } from "./exams.ts";
import { StudyTask } from "./plan.ts";
import { loadStudying, loadTopics, tasksOf } from "./topics.ts";

const daysAheadMax = 120;

const StudyTopic = z
  .object({
    skillId: z.string().meta({ description: "Empty for what belongs to no topic, and so is the title." }),
    title: z.string(),
    moduleId: z.string(),
    moduleTitle: z.string(),
    level: z.enum(masteryLevels).nullable(),
    isPinned: z.boolean(),
    materials: z
      .array(z.object({ title: z.string(), path: pathField }))
      .meta({ description: "The slides or texts that teach it." }),
    cards: z.object({ total: z.int(), due: z.int(), unseen: z.int() }),
    hasQuestions: z.boolean(),
    problems: z.array(ListedProblem),
  })
  .meta({ id: "StudyTopic" });

const examFields = {
  examAt: instantField("start", "The start of the exam's day where you are."),
  moduleIds: z
    .array(z.string().max(64))
    .min(1)
    .max(200)
    .meta({ description: "An empty id is the general contents." }),
};

const ExamPlan = z
  .object({
    ...examFields,
    days: z
      .array(z.object({ startsAt: z.int(), tasks: z.array(StudyTask) }))
      .meta({ description: "From today, up to the day before the exam." }),
  })
  .meta({ id: "ExamPlan" });

export const getStudy = operation({
  name: "practice.getStudy",
  summary: "Lists the topics of a course with their slides, cards and problems, and your plan for an exam.",
  kind: "read",
  input: z.strictObject({ courseId: courseIdField }),
  output: z.object({
    topics: z
      .array(StudyTopic)
      .meta({ description: "Those with something to work on, in the order of the course." }),
    next: StudyTask.nullable().meta({
      description:
        "The step that `getNextStep` suggests. Null if that is reading or work, or if there is none.",
    }),
    modules: z
      .array(z.object({ moduleId: z.string(), title: z.string() }))
      .meta({ description: "Those that an exam can be about." }),
    sheets: z
      .array(z.object({ title: z.string(), problemIds: z.array(z.string()) }))
      .meta({ description: "The same problems, in the order of their sheets." }),
    plan: ExamPlan.nullable(),
  }),
  policy: practicesInCourse,
  async handle(context) {
    const { db, actor, now } = context;
    const practicing = practicingOf(db, context);
    const { courseId } = practicing;
    const chosen = isToldToOthers(actor) ? null : await chooseNextStep(context, courseId);
    const studying = chosen?.studying ?? (await loadStudying(practicing, actor));
    const loaded = await loadTopics(practicing, actor, studying);
    const tasks = tasksOf(loaded, practicing);
    const exams = seesPrivateRows(actor)
      ? await examsByCourse({ ...practicing, courseIds: [courseId] })
      : null;
    const exam = exams?.get(courseId);
    const titles = await moduleTitles(db, courseId, { drafts: teaches(context.found.access) });
    return {
      topics: loaded.topics,
      sheets: [...Map.groupBy(loaded.problems, ({ sheetId }) => sheetId).values()].map((own) => ({
        title: own[0]?.sheetTitle ?? "",
        problemIds: own.map(({ problemId }) => problemId),
      })),
      next: chosen?.step ? asTask(chosen.step) : null,
      modules: [...titles].flatMap(([moduleId, title]) =>
        tasks.some((task) => task.moduleId === moduleId) ? { moduleId, title } : [],
      ),
      plan: exam === undefined ? null : planOf(exam, tasks, now),
    };
  },
});

const taskReasons: Partial<Record<NextStep["reason"], StudyTask["reason"]>> = {
  problem_started: "started",
  problem_due: "due",
  review: "due",
  cards_due: "due",
  pinned: "weak",
  missed: "weak",
};

function asTask({ kind, reason, title, label, minutes, path }: NextStep): StudyTask | null {
  if (kind === "work" || kind === "reading") return null;
  return {
    kind: kind === "practice" || kind === "placement" ? "round" : kind,
    reason: taskReasons[reason] ?? "new",
    title,
    label,
    minutes: minutes ?? 0,
    isDone: false,
    path,
  };
}

export const setExam = operation({
  name: "practice.setExam",
  summary: "Sets the exam that you are preparing for in a course, or removes it.",
  kind: "command",
  isPrivate: true,
  input: z.strictObject({
    courseId: courseIdField,
    exam: z.strictObject(examFields).meta({ id: "ExamToPrepare" }).nullable().default(null),
  }),
  output: z.object({}),
  policy: practicesInCourse,
  async handle({ input: { courseId, exam }, actor, tx, now }) {
    if (exam !== null && (exam.examAt <= now - dayMs || exam.examAt > now + daysAheadMax * dayMs))
      throw invalidField("exam.examAt", `Choose a day within the next ${daysAheadMax} days.`);
    const key = { course_id: courseId, person_id: personOf(actor).personId };
    await tx
      .deleteFrom("practice_exams")
      .where((row) => row.and(key))
      .execute();
    if (exam !== null)
      await tx
        .insertInto("practice_exams")
        .values({ ...key, exam_at: exam.examAt, module_ids: exam.moduleIds })
        .execute();
    return {};
  },
});
