/** A student's own records as text, for the personal lookups of a strong model. Each has only what their own pages show. */
import { exactTime } from "#base/time.ts";
import { dayMs } from "#base/time-units.ts";
import { tablesOf } from "#engines/store/port.ts";
import { dueText } from "#engines/translations/due-text.ts";
import { worksInArea } from "#kernel/access/token-limits.ts";
import { personOf } from "#kernel/declare/policy.ts";
import { type PersonalLookup, personalLookups } from "#shared/tutor-lesson.ts";
import { gatherItems } from "#slices/calendar/api.ts";
import { studies } from "#slices/courses/api.ts";
import { isPersonalized, masteryOfStudent } from "#slices/skills/api.ts";
import type { OwnRecords } from "../pipeline/tools.ts";
import { type AskContext, readAs } from "./bind-tools.ts";
import { schoolFacts } from "./school-facts.ts";
import type { Reading } from "./turns.ts";

interface Records {
  /** An access token must work in all of these. */
  readonly areas: readonly string[];
  lines(reading: Reading, courseId: string): Promise<string[]>;
}

const records: Readonly<Record<PersonalLookup, Records>> = {
  my_progress: { areas: ["skills"], lines: progress },
  my_work: { areas: ["grades"], lines: returnedWork },
  my_dates: { areas: ["assignments", "calendar", "courses"], lines: dates },
};
const calendarMax = { ms: 100 * dayMs, items: 60 };

/** The records that the asker allows a model to read. `disclose` is called before any of them is handed out. */
export async function bindOwnRecords(
  context: AskContext,
  disclose: () => Promise<void>,
): Promise<OwnRecords> {
  const { actor, found, input } = context;
  const hasConsent = () => context.read((database) => isPersonalized(database, personOf(actor).personId));
  if (!studies(found.access) || !(await hasConsent())) return {};
  async function read({ lines }: Records): Promise<string> {
    // Consent can be withdrawn while the model works.
    if (!(await hasConsent())) return "";
    await disclose();
    return (await readAs(context, (reading) => lines(reading, input.courseId))).join("\n");
  }
  const allowed = personalLookups.filter((name) =>
    records[name].areas.every((area) => worksInArea(actor, area)),
  );
  return Object.fromEntries(allowed.map((name) => [name, () => read(records[name])]));
}

async function progress({ database, actor, now, slices }: Reading, courseId: string): Promise<string[]> {
  const studentId = personOf(actor).personId;
  const { skills } = await masteryOfStudent(database, {
    slices,
    courseId,
    studentId,
    now,
    isForGraders: false,
  });
  return skills.map(({ title, level, answers, right }) => {
    const results = answers === 0 ? "" : `, ${right} of ${answers} answers right`;
    return `${title}: ${level.replace("_", " ")}${results}`;
  });
}

async function returnedWork(reading: Reading, courseId: string): Promise<string[]> {
  const { work, total } = await schoolFacts(reading, courseId);
  const graded = work.flatMap(({ title, grade }) => (grade === null ? [] : `${title}: ${grade}`));
  return total === null ? graded : [`Grade so far: ${total}`, ...graded];
}

async function dates(reading: Reading, courseId: string): Promise<string[]> {
  const { database, actor, slices } = reading;
  const now = exactTime(reading.now);
  const { work, timeZone, instructors } = await schoolFacts(reading, courseId);
  const stretch = { from: now, to: now + calendarMax.ms, limit: calendarMax.items, now };
  const { items } = await gatherItems({ db: tablesOf(database), actor, slices }, stretch, courseId);
  const time = (at: number) => dueText(at, { own: timeZone, course: timeZone });
  return [
    `Now: ${time(now)}`,
    `Instructors: ${instructors.join(", ")}`,
    // Work on paper has a grade and no submission, and would look as if it were missing.
    ...work
      .filter(({ submittedAt, grade }) => submittedAt !== null || grade === null)
      .map(({ title, dueAt, submittedAt }) => {
        const due = dueAt === null ? "no due date" : `${dueAt < now ? "was due" : "due"} ${time(dueAt)}`;
        return `${title}: ${due}, ${submittedAt === null ? "nothing submitted" : "submitted"}`;
      }),
    ...items
      .filter(({ kind }) => kind === "event" || kind === "meeting")
      .map(({ title, startsAt }) => `${title}: ${time(startsAt)}`),
  ];
}
