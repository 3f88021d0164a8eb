import { z } from "zod";
import { exactTime } from "#base/time.ts";
import { pathField } from "#contributions/subject.ts";
import { jobField } from "#kernel/jobs/progress.ts";
import { changedBy } from "#slices/courses/api.ts";
import { answersMax, gradesNeeded, levelIn } from "../grader/task.ts";
import { HandwritingOffer, handwritingOffer } from "../handwriting/offer.ts";
import { isStaffOfTask } from "../policy.ts";
import { AnswerLine, StepName, StepProblem, Trial, taskIdField } from "../schema.ts";
import { operation } from "../tables.ts";
import { byCopy, type Entry, gradeKey, lineOf, loadEntries, openGroups } from "./entries.ts";
import { activeJob, currentTrial, loadTask, type Task, trialReport } from "./task.ts";

const Disagreement = z
  .object({
    answer: AnswerLine,
    criteria: z.array(z.object({ title: z.string(), given: z.string(), proposed: z.string() })),
  })
  .meta({ id: "GradingDisagreement" });

/** Everything for the guided steps. Your own work is left out, because you can't grade it. */
export const getTask = operation({
  name: "ai-grading.getTask",
  summary:
    "Shows how far grading with AI is: what to grade first, the agreement with your grades, and each answer.",
  kind: "read",
  input: z.strictObject({ taskId: taskIdField }),
  output: z.object({
    taskId: z.string(),
    courseId: z.string(),
    title: z.string(),
    path: pathField,
    pointsMax: z.number(),
    hasRubric: z.boolean(),
    byHandBecause: z.enum(["two_graders", "variants"]).meta({ id: "ByHandReason" }).nullable(),
    showsGrades: z.boolean().meta({ description: "Whether students see new grades without a release." }),
    notes: z.string(),
    reference: z.string(),
    version: z.int(),
    step: StepName.nullable(),
    job: jobField,
    problem: StepProblem.nullable().meta({ description: "Why the latest step ended early." }),
    isSorted: z.boolean().meta({ description: "Whether the step `prepare` has finished." }),
    unread: z.int().meta({ description: "How many answers are new or changed since the latest step." }),
    examples: z.int().meta({ description: "How many grades proposals can learn from." }),
    examplesNeeded: z.int(),
    gradeFirst: z.array(z.string()).meta({ description: "Ungraded answers, the most informative first." }),
    trials: z.array(Trial).meta({ description: "Newest first." }),
    isCalibrated: z
      .boolean()
      .meta({ description: "Whether the latest trial used today's rubric and notes." }),
    disagreements: z.array(Disagreement).meta({ description: "From the latest trial, the largest first." }),
    answers: z.array(AnswerLine).meta({ description: `Up to ${answersMax}, by name.` }),
    groups: z
      .array(z.object({ answerIds: z.array(z.string()) }).meta({ id: "AnswerGroup" }))
      .meta({ description: "Ungraded answers that say the same, the largest group first." }),
    workId: z.string(),
    partId: z.string().meta({ description: "The question. Empty for an assignment." }),
    handwriting: HandwritingOffer.nullable().meta({ description: "Null unless the answers are on paper." }),
  }),
  policy: isStaffOfTask,
  async handle({ found: { row }, db, slices, actor, now }) {
    const task = await loadTask(db, slices, row);
    const { owner, sorting } = task;
    const all = await loadEntries(db, task);
    const entries = all.filter(({ authorIds }) => !authorIds.includes(changedBy(actor))).slice(0, answersMax);
    const open = byCopy(entries.filter(({ grade, isClean }) => isClean && grade === null));
    const ranked = [...new Set([...sorting.first, ...open.keys()])];
    return {
      taskId: row.id,
      courseId: row.course_id,
      title: owner.title,
      path: owner.path,
      pointsMax: owner.pointsMax,
      hasRubric: owner.criteria.length > 0,
      byHandBecause: owner.byHandBecause,
      showsGrades: await owner.showsGrades(exactTime(now)),
      notes: row.notes,
      reference: row.reference,
      version: row.version,
      step: row.step,
      job: await activeJob(db, row),
      problem: row.problem,
      isSorted: sorting.isDone,
      unread: entries.filter(({ copyId }) => copyId === null).length,
      examples: all.filter(({ isExample }) => isExample).length,
      examplesNeeded: gradesNeeded,
      gradeFirst: ranked.flatMap((id) => open.get(id)?.id ?? []).slice(0, gradesNeeded),
      trials: task.trials.map((trial) => trialReport(task, trial)),
      isCalibrated: currentTrial(task) !== null,
      disagreements: entries
        .toSorted((one, other) => gapOf(other) - gapOf(one))
        .flatMap((entry) => disagreementOf(task, entry) ?? []),
      answers: entries.map(lineOf),
      groups: openGroups(task, entries).map((group) => ({ answerIds: group.map(({ id }) => id) })),
      workId: row.work_id,
      partId: row.part_id,
      handwriting: await handwritingOffer(db, task, all, { personId: changedBy(actor), now: exactTime(now) }),
    };
  },
});

const gapOf = ({ grade, proposal }: Entry) => Math.abs((grade?.points ?? 0) - (proposal?.grade?.points ?? 0));

function disagreementOf({ trials, owner }: Task, entry: Entry): z.output<typeof Disagreement> | null {
  const { grade, proposal } = entry;
  if (grade === null || !proposal?.grade || proposal.runId !== trials[0]?.runId) return null;
  if (gradeKey(grade) === gradeKey(proposal.grade)) return null;
  const both = [grade, proposal.grade];
  const criteria = owner.criteria.flatMap((criterion) => {
    const [given = "", proposed = ""] = both.map((each) => levelIn(each, criterion)?.title);
    return given === proposed ? [] : [{ title: criterion.title, given, proposed }];
  });
  return { answer: lineOf(entry), criteria };
}
