/** Decides what the tutor and search may do for one person in one course, right now. */

import { exactTime } from "#base/time.ts";
import type { Asking } from "#contributions/subject.ts";
import type { ClosedBook } from "#contributions/work-limits.ts";
import type { DistressCheck } from "#engines/distress/distress.ts";
import { tablesOf } from "#engines/store/port.ts";
import { gather } from "#kernel/contributions/point.ts";
import { Refusal } from "#kernel/declare/errors.ts";
import { personOf } from "#kernel/declare/policy.ts";
import { activityKind, pathsOf, topIdOf, workOpenTo } from "#slices/activities/api.ts";
import { assignmentSubject } from "#slices/assignments/api.ts";
import { examLockOf } from "#slices/courses/api.ts";
import { languageOf, timeZonesOf } from "#slices/identity/api.ts";
import type { StageSwitches } from "../pipeline/stage-names.ts";
import type { TutorTables } from "../tables.ts";
import type { WorkMode } from "./schema.ts";
import { courseRulesRow, modesIn, schoolRow, switchesOf } from "./stored-rules.ts";

export const rulesRefusals = {
  tutor_off: "failed_precondition",
  closed_book: "forbidden",
} as const;

export interface TutorRules {
  /** Why the person can't use the tutor now, or null. */
  readonly closed: Refusal | null;
  readonly switches: StageSwitches;
  /** Who students in distress can talk to. Empty if the school hasn't said. */
  readonly supportContact: string;
  /** Whether instructors will see who asked. */
  readonly showsNames: boolean;
  /** Empty for everyone but students. */
  readonly openWork: readonly OpenWork[];
}

export interface OpenWork {
  readonly id: string;
  readonly title: string;
  readonly kind: string;
  readonly path: string;
  readonly text: string;
  /** Only an assignment shows its whole task to a student who has it open. */
  readonly isSecret: boolean;
  readonly mode: Exclude<WorkMode, "closed_book">;
}

/** The rules of the school, of the course and of the work that the person has open. */
export async function tutorRules(asking: Asking, courseId: string): Promise<TutorRules> {
  const { database } = asking;
  const school = await schoolRow(database);
  const course = await courseRulesRow(database, courseId);
  const modeOf = await modesIn(database, courseId);
  const work = await workOpenTo(asking, courseId);
  const closedBook = work.filter((each) => modeOf(each) === "closed_book");
  const exam =
    (await examLockOf({ ...asking, now: exactTime(asking.now) })) ??
    (await closedBy(asking, courseId, closedBook))[0];
  let closed: Refusal | null = null;
  if (exam !== undefined) closed = refusal("closed_book", exam.message);
  else if (!school.enabled) closed = refusal("tutor_off", "Your school has turned the tutor off.");
  else if (!course.enabled) closed = refusal("tutor_off", "The tutor is turned off in this course.");
  return {
    closed,
    switches: switchesOf(school, course),
    supportContact: school.support_contact,
    showsNames: school.names_shown_at !== null,
    // Late work can stay open forever. It no longer closes the course, but still gets no help.
    openWork: await gather(work, async (each) => {
      const { id, title, kind } = each;
      const mode = modeOf(each);
      const place = {
        kind,
        path: pathsOf(each.declared, each).path,
        isSecret: kind !== assignmentSubject.kind,
      };
      return [
        { id, title, ...place, text: await each.loadText(), mode: mode === "closed_book" ? "off" : mode },
      ];
    }),
  };
}

/** The rules for one message. The tutor is never closed to distress, because that reply has nothing from the course. */
export async function rulesForMessage(
  asking: Asking,
  courseId: string,
  { distress }: DistressCheck,
): Promise<TutorRules> {
  const rules = await tutorRules(asking, courseId);
  return distress === null ? rules : { ...rules, closed: null };
}

/** The same rules, if the tutor can answer the message now. Otherwise refuses. */
export async function requireTutor(
  asking: Asking,
  courseId: string,
  check: DistressCheck,
): Promise<TutorRules> {
  const rules = await rulesForMessage(asking, courseId, check);
  if (rules.closed !== null) throw rules.closed;
  return rules;
}

/** The courses in which the person has closed-book work open. Most have none at all, which two queries show. */
export async function closedBooksAmong(asking: Asking, courseIds: readonly string[]): Promise<ClosedBook[]> {
  const chosen = await tablesOf<TutorTables>(asking.database)
    .selectFrom("tutor_work_modes")
    .select("course_id as courseId")
    .distinct()
    .where("course_id", "in", courseIds)
    .where("mode", "=", "closed_book")
    .orderBy("course_id")
    .execute();
  const withExams = await gather(
    activityKind.of(asking.slices),
    async ({ coursesWithExams }) => (await coursesWithExams?.(asking, courseIds)) ?? [],
  );
  return gather([...new Set([...chosen.map(({ courseId }) => courseId), ...withExams])], async (courseId) => {
    const modeOf = await modesIn(asking.database, courseId);
    return closedBy(
      asking,
      courseId,
      await workOpenTo(asking, courseId, (work) => modeOf(work) === "closed_book"),
    );
  });
}

/** Why this closed-book work closes the course, and until when. Empty if the time for all of it is up. */
async function closedBy(
  { database, actor, now }: Asking,
  courseId: string,
  work: Awaited<ReturnType<typeof workOpenTo>>,
): Promise<ClosedBook[]> {
  const open = work.filter(({ endsAt }) => now <= (endsAt ?? now));
  const active = open.filter(({ attempt }) => attempt !== "unused");
  // An exam also pauses other closed-book work, because classmates may write there.
  const exams = active.filter((each) => each.is_exam);
  const running = exams.length > 0 ? exams : active;
  const exam = running.at(-1) ?? open.at(-1);
  if (exam === undefined) return [];
  const { title, endsAt, attempt } = exam;
  const { personId } = personOf(actor);
  const timeZone = (await timeZonesOf(database, [personId])).get(personId);
  const format = new Intl.DateTimeFormat(await languageOf(database, personId), {
    timeZone,
    month: "short",
    day: "numeric",
    hour: "numeric",
    minute: "2-digit",
    timeZoneName: "short",
  });
  const until = endsAt === null ? "it's graded" : format.format(endsAt);
  const message = {
    running: `“${title}” is closed book. Most of its course is paused until you submit your attempt.`,
    unused: `“${title}” is closed book. The tutor and search are paused until it closes or you've used all your attempts.`,
    none: `“${title}” is closed book. Most of its course is paused until ${until}.`,
  }[attempt ?? "none"];
  const activityIds = running.map(topIdOf);
  return [{ courseId, activityIds, isBetweenAttempts: active.length === 0, message }];
}

function refusal(code: keyof typeof rulesRefusals, message: string): Refusal {
  return new Refusal(code, message, { kind: rulesRefusals[code] });
}
