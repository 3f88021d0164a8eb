/** A student's own records as text, for the personal lookups of a strong model. Each has only what their own pages show. */

import { exactTime } from "#base/time.ts";
import { dayMs } from "#base/time-units.ts";
import { ModelFailure } from "#engines/language-models/port.ts";
import { tablesOf } from "#engines/store/port.ts";
import { dueText } from "#engines/translations/due-text.ts";
import { worksInArea } from "#kernel/access/token-limits.ts";
import type { Actor } from "#kernel/declare/actor.ts";
import { personOf } from "#kernel/declare/policy.ts";
import { type PersonalLookup, personalLookups } from "#shared/tutor-lesson.ts";
import { gatherItems } from "#slices/calendar/api.ts";
import { loadConsent, type Purpose } from "#slices/consent/api.ts";
import { studies } from "#slices/courses/api.ts";
import { isPersonalized, masteryOfStudent } from "#slices/skills/api.ts";
import type { LessonTools } from "../lesson/tools.ts";
import { withMarks } from "../pipeline/citations.ts";
import type { AnswerOptions } from "../pipeline/tools.ts";
import { type AskContext, readAs } from "./bind-tools.ts";
import { type Found, isRecord, recordSource, worksInAllAreas } from "./record-sources.ts";
import { returnedWork } from "./returned-work.ts";
import type { AskInput, SourceVersion } from "./schema.ts";
import { schoolFacts } from "./school-facts.ts";
import { type Reading, turnRows, turnsOf } from "./turns.ts";

/** The consent for a chat model to read a student's own records. The personalization setting isn't enough, because it's on by default. */
export const tutorRecords: Purpose = { name: "tutor_records", mode: "opt_in" };

interface Records {
  isOffered(actor: Actor, options: AnswerOptions): boolean;
  read(context: AskContext, title: string): Promise<Found>;
}

const inAreas =
  (...areas: string[]) =>
  (actor: Actor) =>
    areas.every((area) => worksInArea(actor, area));
const linesOf = (lines: typeof progress) => async (context: AskContext) => ({
  lines: await readAs(context, (reading) => lines(reading, context.input)),
});

const records: Readonly<Record<PersonalLookup, Records>> = {
  my_progress: { isOffered: inAreas("skills"), read: linesOf(progress) },
  my_work: { isOffered: inAreas("grades"), read: returnedWork },
  my_dates: { isOffered: inAreas("assignments", "calendar", "courses"), read: linesOf(dates) },
  my_last_answer: {
    isOffered: (actor, { followsPersonalTurn = false, switches }) =>
      followsPersonalTurn && switches?.follow_up !== false && worksInAllAreas(actor),
    read: lastPersonalAnswer,
  },
};
const calendarMax = { ms: 100 * dayMs, items: 60 };

/** The records that the asker allows a model to read. `disclose` is called before any of them is handed out. */
export async function bindOwnRecords(
  context: AskContext,
  options: AnswerOptions,
  disclose: (sources: readonly SourceVersion[]) => Promise<void>,
): Promise<Pick<LessonTools, "ownRecords" | "mayAskConsent" | "requireConsent">> {
  const { actor, found } = context;
  if (!studies(found.access)) return {};
  const consent = await consentTo(context);
  // An access token can't give consent.
  if (consent !== "given") return { mayAskConsent: consent === "undecided" && !personOf(actor).limits };
  let hasRead = false;
  async function read(name: PersonalLookup, title = ""): Promise<string> {
    // Consent can be withdrawn while the model works.
    if ((await consentTo(context)) !== "given") return "";
    const { lines, sources = [] } = await records[name].read(context, title);
    hasRead = true;
    await disclose([recordSource("any"), ...sources]);
    return lines.filter((line) => line !== "").join("\n");
  }
  const offered = personalLookups.filter((name) => records[name].isOffered(actor, options));
  return {
    async requireConsent() {
      if (hasRead && (await consentTo(context)) !== "given") throw new ModelFailure("not_allowed");
    },
    ownRecords: Object.fromEntries(offered.map((name) => [name, (title?: string) => read(name, title)])),
  };
}

/** A minor isn't asked, because only a guardian can agree. */
function consentTo({ read, actor }: AskContext): Promise<"given" | "refused" | "undecided"> {
  const { personId } = personOf(actor);
  return read(async (database) => {
    if (!(await isPersonalized(database, personId))) return "refused";
    const { isGiven, basis } = (await loadConsent(database, tutorRecords, [personId])).of(personId);
    if (isGiven) return "given";
    return basis === "default" ? "undecided" : "refused";
  });
}

/** The last answer that used the student's records. It repeats them, so a model only gets it back under the same rules as the records. */
function lastPersonalAnswer(context: AskContext): Promise<Found> {
  return readAs(context, async (reading) => {
    const { conversationId } = context.input;
    const rows = conversationId ? await turnRows(reading.database, conversationId) : [];
    const last = rows.filter(({ sources }) => sources.some(isRecord)).slice(-1);
    const explanation = (await turnsOf(reading, last))[0]?.answer.explanation;
    return explanation
      ? { lines: [withMarks(explanation, () => "")], sources: last.flatMap(({ sources }) => sources) }
      : { lines: [] };
  });
}

async function progress(
  { database, actor, now, slices }: Reading,
  { courseId }: AskInput,
): Promise<string[]> {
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

async function dates(reading: Reading, input: AskInput): Promise<string[]> {
  const { database, actor, slices } = reading;
  const now = exactTime(reading.now);
  const { work, timeZones, instructors } = await schoolFacts(reading, input);
  const stretch = { from: now, to: now + calendarMax.ms, limit: calendarMax.items, now };
  const { items } = await gatherItems({ db: tablesOf(database), actor, slices }, stretch, input.courseId);
  const time = (at: number) => dueText(at, timeZones);
  return [
    `Now: ${new Intl.DateTimeFormat("en-US", { dateStyle: "full", timeStyle: "short", timeZone: timeZones.own }).format(now)}`,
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
