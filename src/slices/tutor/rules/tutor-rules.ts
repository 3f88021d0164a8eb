/** Decides what the tutor and search may do for one person in one course, right now. */
import type { DistressCheck } from "#engines/distress/distress.ts";
import { tablesOf } from "#engines/store/port.ts";
import { type Contributors, gather } from "#kernel/contributions/point.ts";
import { Refusal } from "#kernel/declare/errors.ts";
import { personOf } from "#kernel/declare/policy.ts";
import {
  type AttemptedWork,
  attemptedWork,
  type ClosedBook,
  loadCourseAccess,
  studies,
  type Viewing,
} from "#slices/courses/api.ts";
import { languageOf, timeZonesOf } from "#slices/identity/api.ts";
import { closedBookRefusals } from "#slices/search/api.ts";
import { defaultSwitches, type StageSwitches } from "../pipeline/stage-names.ts";
import type { TutorTables } from "../tables.ts";
import type { WorkMode } from "./schema.ts";
import { courseRulesRow, hasTeachingTables, modesIn, schoolRow, switchesOf } from "./stored-rules.ts";

type Asking = Viewing & { readonly slices: Contributors };

export const rulesRefusals = {
  tutor_off: "failed_precondition",
  ...closedBookRefusals,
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

export interface OpenWork extends AttemptedWork {
  readonly kind: string;
  readonly path: string;
  readonly text: string;
  readonly mode: Exclude<WorkMode, "closed_book">;
}

/** The rules of the school, of the course and of the work that the person has open. */
export async function tutorRules(asking: Asking, courseId: string): Promise<TutorRules> {
  const { database } = asking;
  if (!(await hasTeachingTables(database))) {
    const closed = refusal("tutor_off", "The tutor will be ready once your school's upgrade is complete.");
    return { closed, switches: defaultSwitches, supportContact: "", showsNames: false, openWork: [] };
  }
  const school = await schoolRow(database);
  const course = await courseRulesRow(database, courseId);
  const work = await openWorkOf(asking, courseId);
  const examMessage = await closedBookMessage(asking, work);
  let closed: Refusal | null = null;
  if (examMessage !== null) closed = refusal("closed_book", examMessage);
  else if (school.enabled === 0) closed = refusal("tutor_off", "Your school has turned the tutor off.");
  else if (course.enabled === 0) closed = refusal("tutor_off", "The tutor is turned off in this course.");
  return {
    closed,
    switches: switchesOf(school, course),
    supportContact: school.support_contact,
    showsNames: school.names_shown_at !== null,
    // Late work can stay open forever. It no longer closes the course, but still gets no help.
    openWork: await gather(work, async ({ loadText, mode, ...each }) => [
      { ...each, text: await loadText(), mode: mode === "closed_book" ? "off" : mode },
    ]),
  };
}

/** The rules for one message. The tutor is never closed to distress, because that reply has nothing from the course. */
export async function rulesForMessage(
  asking: Asking,
  courseId: string,
  { distress }: DistressCheck,
): Promise<TutorRules> {
  const rules = await tutorRules(asking, courseId);
  const isExempt = distress !== null && (await hasTeachingTables(asking.database));
  return isExempt ? { ...rules, closed: null } : rules;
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
  if (!(await hasTeachingTables(asking.database))) return [];
  const chosen = await tablesOf<TutorTables>(asking.database)
    .selectFrom("tutor_work_modes")
    .select("course_id as courseId")
    .distinct()
    .where("course_id", "in", courseIds)
    .where("mode", "=", "closed_book")
    .orderBy("course_id")
    .execute();
  const withExams = await gather(
    await attemptedWork.ready(asking.database, asking.slices),
    async ({ coursesWithExams }) => (await coursesWithExams?.(asking, courseIds)) ?? [],
  );
  return gather([...new Set([...chosen.map(({ courseId }) => courseId), ...withExams])], async (courseId) => {
    const message = await closedBookMessage(asking, await openWorkOf(asking, courseId));
    return message === null ? [] : [{ courseId, message }];
  });
}

/** The work that a student has open, each with the mode that its instructors chose. */
async function openWorkOf(asking: Asking, courseId: string) {
  if (!studies(await loadCourseAccess(asking.database, asking.actor, courseId))) return [];
  const modeOf = await modesIn(asking.database, courseId);
  return gather(await attemptedWork.ready(asking.database, asking.slices), async ({ about, open }) =>
    (await open(asking, courseId)).map((work) => ({
      ...work,
      kind: about.kind,
      path: about.path({ courseId, id: work.id }),
      mode: modeOf(work),
    })),
  );
}

/** Why the course is closed to the student and until when, or null if none of their open work closes it. */
async function closedBookMessage(
  { database, actor, now }: Asking,
  work: readonly (AttemptedWork & { readonly mode: WorkMode })[],
): Promise<string | null> {
  const exam = work.findLast(({ mode, endsAt }) => mode === "closed_book" && now <= (endsAt ?? now));
  if (exam === undefined) return null;
  const { title, endsAt, isExam } = exam;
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
  const withoutDate = isExam ? "you've submitted your last attempt" : "it's graded";
  const until = endsAt === null ? withoutDate : format.format(endsAt);
  return `“${title}” is closed book. The tutor, search, chat and class discussions are paused in its course until ${until}.`;
}

function refusal(code: keyof typeof rulesRefusals, message: string): Refusal {
  return new Refusal(code, message, { kind: rulesRefusals[code] });
}
