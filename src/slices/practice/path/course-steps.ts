/** What a student could do next in their courses, each with its reason. */

import { present } from "#base/assert.ts";
import { hasCome } from "#base/time.ts";
import { dayMs, minuteMs } from "#base/time-units.ts";
import type { OwnReading } from "#contributions/reading.ts";
import type { Actor } from "#kernel/declare/actor.ts";
import { workOfStudent } from "#slices/activities/api.ts";
import { outlineOf } from "#slices/courses/api.ts";
import { materialSubject, readingByCourse } from "#slices/materials/api.ts";
import type { MasteryFacts } from "#slices/skills/api.ts";
import { sourcesIn } from "../extracts/extracts.ts";
import { cardMs, type DueDates, loadDeck, sessionLength } from "../flashcards/deck.ts";
import { cardsPath, problemPath, roundPath } from "../paths.ts";
import type { Attending, Practicing } from "../questions/catalog.ts";
import type { Student } from "../questions/student.ts";
import { type Recent, slotsFor } from "../rounds/choose-questions.ts";
import { activeSkills, offersPlacement, planPlacement, type Slot } from "../rounds/plan-round.ts";
import { type Exam, planOf } from "../study/exams.ts";
import { loadStudying, loadTopics, minutesForProblem, type Studying, tasksOf } from "../study/topics.ts";
import { type NextStep, StepReason } from "./next-steps.ts";

const dueSoonMs = 2 * dayMs;
const questionMs = 35_000;

type Step = Pick<NextStep, "kind" | "reason" | "path"> & Partial<NextStep> & { readonly subjectId?: string };

const minutesFor = (count: number, eachMs: number) => Math.ceil((count * eachMs) / minuteMs);

function completed(courseId: string, { subjectId, ...step }: Step): NextStep {
  const stepId = [step.kind, subjectId ?? []].flat().join(":");
  return { courseId, title: "", label: "", skillTitle: "", dueAt: null, minutes: null, ...step, stepId };
}

/** What a student has practiced and planned, by course. A locked session has no due cards or exams, which are private. */
export interface OwnPractice {
  readonly recent: ReadonlyMap<string, Recent>;
  readonly evidence: ReadonlyMap<string, MasteryFacts["evidence"]>;
  readonly dueDates: ReadonlyMap<string, DueDates> | null;
  readonly exams: ReadonlyMap<string, Exam> | null;
}

/**
 * What there is to read and practice in each course, planned only when the caller asks for that course. The student's
 * own rows are loaded for all of them together, and the rest course by course, so that a class shares it.
 */
export async function* studySteps(attending: Attending, actor: Actor, own: OwnPractice) {
  const { db, courseIds } = attending;
  if (courseIds.length === 0) return;
  const reading = await readingByCourse(db, attending);
  for (const courseId of courseIds) {
    const practicing = { ...attending, courseId };
    const studying = await loadStudying(practicing, actor, {
      reading: reading.get(courseId) ?? [],
      evidence: present(own.evidence.get(courseId), "each course has a result"),
    });
    const { student } = studying;
    const exam = own.exams?.get(courseId);
    const slots = slotsFor(student, own.recent.get(courseId) ?? [], { kind: "practice" });
    const steps = [
      ...(exam === undefined ? [] : await plannedSteps(practicing, actor, studying, exam)),
      ...(await readingSteps(practicing, student)),
      ...problemSteps(practicing, studying),
      ...roundSteps(practicing, student, slots),
      ...(own.dueDates === null
        ? []
        : await cardSteps(practicing, student, own.dueDates.get(courseId) ?? [])),
    ];
    yield { studying, steps: steps.map((step) => completed(courseId, step)) };
  }
}

/** The work that is due soon, in all of these courses. */
export async function workSteps({ db, slices, courseIds, studentId, now }: Attending): Promise<NextStep[]> {
  return (
    await workOfStudent({ database: db, slices, now }, { personId: studentId, courseIds, reader: "own" })
  )
    .filter(({ state, isInPerson }) => !isInPerson && (state === "to_do" || state === "draft"))
    .filter(({ dueAt }) => dueAt !== null && !hasCome(dueAt, now) && hasCome(dueAt - dueSoonMs, now))
    .map(({ id, courseId, title, dueAt, path }) =>
      completed(courseId, { kind: "work", reason: "due_soon", subjectId: id, title, dueAt, path }),
    );
}

/** What is unread, in the order of the outline. A material that teaches an active skill comes before practicing that. */
async function readingSteps({ db, courseId }: Practicing, student: Student): Promise<Step[]> {
  const { modules, headings } = await outlineOf(db, courseId, { drafts: false });
  const moduleIds = [...modules, ...headings.flatMap((heading) => heading.modules)].map(
    ({ moduleId }) => moduleId,
  );
  const moduleOrder = ({ position }: OwnReading) => moduleIds.indexOf(position.moduleId);
  const unread = student.catalog.reading
    .filter(({ state, isCounted }) => isCounted && state !== "read")
    .sort((one, other) => moduleOrder(one) - moduleOrder(other) || one.position.order - other.position.order);
  const sources = await sourcesIn(db, courseId);
  const active = student.isPersonalized ? activeSkills(student.learner) : [];
  return unread.map(({ id, title }): Step => {
    const taught = active
      .flatMap((skill) => student.skills.get(skill.id) ?? [])
      .find(({ sources }) => sources.some(({ materialId }) => materialId === id));
    return {
      kind: "reading",
      subjectId: id,
      title,
      ...(taught ? { reason: "read_first", skillTitle: taught.title } : { reason: "outline" }),
      minutes: sources.get(id)?.reading_minutes || null,
      path: materialSubject.path({ courseId, id }),
    };
  });
}

/** What is left in the plan for an exam, day by day. */
async function plannedSteps(
  practicing: Practicing,
  actor: Actor,
  studying: Studying,
  exam: Exam,
): Promise<Step[]> {
  const tasks = tasksOf(await loadTopics(practicing, actor, studying), practicing);
  return planOf(exam, tasks, practicing.now)
    .days.flatMap((day) => day.tasks)
    .filter(({ isDone }) => !isDone)
    .map(({ kind, subjectId, title, label, minutes, path }) => ({
      kind: kind === "round" ? "practice" : kind,
      reason: "planned",
      ...(subjectId === "" ? {} : { subjectId }),
      title,
      label,
      minutes,
      path,
    }));
}

/** A new problem comes early if the student has begun its topic or read what teaches it, and otherwise after the reading. */
function problemSteps({ courseId }: Practicing, { student, problems }: Studying): Step[] {
  const read = new Set(student.catalog.reading.flatMap(({ id, state }) => (state === "read" ? id : [])));
  return problems.flatMap((problem): Step | [] => {
    const { problemId, state, skillId, sheetTitle, label } = problem;
    if (state === "solved" || state === "missed" || student.catalog.rules.excluded.has(skillId)) return [];
    const { level = "not_started", sources = [] } = student.skills.get(skillId) ?? {};
    const isBegun = level !== "not_started" || sources.some(({ materialId }) => read.has(materialId));
    const ifNew = student.isPersonalized && isBegun ? "problem_ready" : "outline";
    return {
      kind: "problem",
      reason: state === "new" ? ifNew : `problem_${state}`,
      subjectId: problemId,
      title: sheetTitle,
      label,
      minutes: minutesForProblem(problem),
      path: problemPath(courseId, problemId),
    };
  });
}

function roundSteps({ courseId }: Practicing, student: Student, slots: readonly Slot[]): Step[] {
  const [first] = slots;
  if (first === undefined) return [];
  const round: Step = {
    kind: "practice",
    // A pinned round names its skill, so that postponing one round doesn't hide a skill that an instructor pins afterward.
    ...(first.reason === "pinned" ? { subjectId: first.skillId } : {}),
    title: student.skills.get(first.skillId)?.title ?? "",
    reason: StepReason.safeParse(first.reason).data ?? "extra",
    minutes: minutesFor(slots.length, questionMs),
    path: roundPath(courseId),
  };
  if (!student.isPersonalized || !offersPlacement(student.learner)) return [round];
  const minutes = minutesFor(planPlacement(student.learner.skills).length, questionMs);
  return [
    round,
    { kind: "placement", reason: "placement", minutes, path: roundPath(courseId, { kind: "placement" }) },
  ];
}

async function cardSteps(
  practicing: Practicing,
  { catalog, isPersonalized }: Student,
  dueDates: DueDates,
): Promise<Step[]> {
  if (!isPersonalized) return [];
  const { due, unseen } = await loadDeck(practicing, catalog, dueDates);
  const count = Math.min(sessionLength, due.length + unseen.length);
  if (count === 0) return [];
  const reason = due.length > 0 ? "cards_due" : "cards_new";
  return [
    { kind: "cards", reason, minutes: minutesFor(count, cardMs), path: cardsPath(practicing.courseId) },
  ];
}
