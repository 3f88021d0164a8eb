/** What a student could do next in one course, each with its reason. */
import { dayMs, minuteMs } from "#base/time-units.ts";
import { gather } from "#kernel/contributions/point.ts";
import { dueWork, type OwnReading, outlineOf } from "#slices/courses/api.ts";
import { materialSubject } from "#slices/materials/api.ts";
import { sourcesIn } from "../extracts/extracts.ts";
import { cardMs, loadDeck, sessionLength } from "../flashcards/deck.ts";
import { cardsPath, roundPath } from "../paths.ts";
import type { Practicing } from "../questions/catalog.ts";
import { loadStudent, type Student } from "../questions/student.ts";
import { recentAnswers, slotsFor } from "../rounds/choose-questions.ts";
import { activeSkills, offersPlacement, planPlacement, type Slot } from "../rounds/plan-round.ts";
import { type NextStep, StepReason } from "./next-steps.ts";

const dueSoonMs = 2 * dayMs;
const questionMs = 35_000;

type Step = Pick<NextStep, "kind" | "reason" | "path"> & Partial<NextStep> & { readonly subjectId?: string };

const minutesFor = (count: number, eachMs: number) => Math.ceil((count * eachMs) / minuteMs);

/** The steps that the student hasn't postponed, and when they last practiced here (0 if never). */
export async function stepsInCourse(
  practicing: Practicing,
): Promise<{ readonly steps: NextStep[]; readonly practicedAt: number }> {
  const student = await loadStudent(practicing);
  const recent = await recentAnswers(practicing);
  const slots = slotsFor(student, recent, { kind: "practice" });
  const all: Step[] = [
    ...(await workSteps(practicing)),
    ...(await readingSteps(practicing, student)),
    ...roundSteps(practicing, student, slots),
    ...(await cardSteps(practicing, student)),
  ];
  const postponed = await postponedIds(practicing);
  const blank = { courseId: practicing.courseId, title: "", skillTitle: "", dueAt: null, minutes: null };
  return {
    steps: all
      .map(({ subjectId, ...step }) => ({
        ...blank,
        ...step,
        stepId: [step.kind, subjectId ?? []].flat().join(":"),
      }))
      .filter(({ stepId }) => !postponed.has(stepId)),
    practicedAt: student.isPersonalized ? (recent[0]?.answered_at ?? 0) : 0,
  };
}

/** "Not now" lasts for a day. For placement it's final, since the Practice page still offers that. */
async function postponedIds({ db, courseId, studentId, now }: Practicing): Promise<Set<string>> {
  const rows = await db
    .selectFrom("practice_suggestions")
    .select("step_id")
    .where("course_id", "=", courseId)
    .where("person_id", "=", studentId)
    .where("outcome", "=", "postponed")
    .where((row) => row.or([row("updated_at", ">", now - dayMs), row("reason", "=", "placement")]))
    .execute();
  return new Set(rows.map(({ step_id }) => step_id));
}

async function workSteps({ db, slices, courseId, studentId, now }: Practicing): Promise<Step[]> {
  return gather(await dueWork.ready(db, slices), async ({ about, ofPerson }) =>
    (await ofPerson(db, { personId: studentId, courseIds: [courseId], now }))
      .filter(({ state }) => state === "to_do" || state === "draft")
      .filter(({ dueAt }) => dueAt !== null && dueAt > now && dueAt <= now + dueSoonMs)
      .map(({ id, title, dueAt }): Step => {
        return {
          kind: "work",
          reason: "due_soon",
          subjectId: id,
          title,
          dueAt,
          path: about.path({ courseId, id }),
        };
      }),
  );
}

/** What is unread, in the order of the outline. A material that teaches an active skill comes before practicing that. */
async function readingSteps({ db, courseId }: Practicing, student: Student): Promise<Step[]> {
  const { modules, sections } = await outlineOf(db, courseId, { drafts: false });
  const moduleIds = [...modules, ...sections.flatMap((section) => section.modules)].map(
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
      minutes: sources.get(id)?.reading_minutes ?? null,
      path: materialSubject.path({ courseId, id }),
    };
  });
}

function roundSteps({ courseId }: Practicing, student: Student, slots: readonly Slot[]): Step[] {
  const [first] = slots;
  if (first === undefined) return [];
  const round: Step = {
    kind: "practice",
    // So that postponing one round doesn't hide a skill that an instructor pins afterward.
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

async function cardSteps(practicing: Practicing, { catalog, isPersonalized }: Student): Promise<Step[]> {
  if (!isPersonalized) return [];
  const { due, unseen } = await loadDeck(practicing, catalog);
  const count = Math.min(sessionLength, due.length + unseen.length);
  if (count === 0) return [];
  const reason = due.length > 0 ? "cards_due" : "cards_new";
  return [
    { kind: "cards", reason, minutes: minutesFor(count, cardMs), path: cardsPath(practicing.courseId) },
  ];
}
