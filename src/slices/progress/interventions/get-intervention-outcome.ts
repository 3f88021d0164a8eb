import { z } from "zod";
import { exactTime, hasCome } from "#base/time.ts";
import { activeVersion } from "#slices/predictions/api.ts";
import { loadPersonalized, type MasteryLevel, masteryOfStudents } from "#slices/skills/api.ts";
import { loadActivity } from "../dashboard/activity.ts";
import { moduleOpenings } from "../dashboard/subjects.ts";
import { forecast, withEvidence } from "../help/assessment.ts";
import { loadClass } from "../help/class-record.ts";
import { type ClassRecord, featuresAsOf, isDone, isDue, isEnrolledAt, knownAt } from "../help/features.ts";
import { helpModel } from "../help/trainable.ts";
import type { Sources } from "../sources.ts";
import { type InterventionsTable, operation } from "../tables.ts";
import { contactedIn } from "./interventions.ts";
import { isStaffOfIntervention } from "./policy.ts";
import { type Change, followUpMs, interventionIdField, OutcomeMeasure } from "./schema.ts";

/** Mastery in the past is folded from all of a student's answers, so a large class is sampled. */
const tracedStudents = { max: 200, atOnce: 20 };

interface Period {
  readonly before: number;
  readonly after: number;
}

/** Whether something was true of a student at the start or the end of the period. */
type Holds = (studentId: string, when: keyof Period) => boolean;
type Measures = Partial<Record<OutcomeMeasure["measure"], Holds>>;

/**
 * Compares the time of an intervention with 14 days later. Both are calculated as of those times, so nothing has to
 * be stored. It doesn't prove a cause: students who look worst tend to look better later anyway.
 */
export const getInterventionOutcome = operation({
  name: "progress.getInterventionOutcome",
  summary: "Returns what changed in the 14 days after an intervention, or so far.",
  kind: "read",
  cost: "heavy",
  input: z.strictObject({ interventionId: interventionIdField }),
  output: z
    .object({
      isFinal: z.boolean().meta({ description: "Whether the 14 days are over." }),
      measures: z.array(OutcomeMeasure).meta({ description: "What it was about comes first." }),
    })
    .meta({ id: "InterventionOutcome" }),
  policy: isStaffOfIntervention,
  async handle({ found, db, now, slices }) {
    const { row } = found;
    const sources = { db, slices };
    const period = { before: row.created_at, after: Math.min(exactTime(now), row.created_at + followUpMs) };
    const record = await loadClass(sources, found, exactTime(now));
    const enrolled = record.students
      .filter((student) => isEnrolledAt(student, period.before))
      .map(({ personId }) => personId);
    const isForClass = row.action === "practice";
    const contacted = isForClass ? enrolled.slice(0, tracedStudents.max) : await contactedIn(db, row.id);
    const general = isForClass ? {} : await generalMeasures(sources, { row, record, period });
    // `needs_help` is a forecast, which no one gets who has turned personalization off.
    const isPersonalized = await loadPersonalized(db);
    const others = enrolled.filter(
      (id) => isPersonalized(id) && general.needs_help?.(id, "before") && !contacted.includes(id),
    );
    const studentIds = [...contacted, ...others];
    const measures = { ...(await topicMeasures(sources, { row, record, period }, studentIds)), ...general };
    return {
      isFinal: hasCome(row.created_at + followUpMs, now),
      measures: OutcomeMeasure.shape.measure.options.flatMap((measure) => {
        const holds = measures[measure];
        const counted = measure === "needs_help" ? contacted.filter(isPersonalized) : contacted;
        if (holds === undefined || (measure === "needs_help" && counted.length === 0)) return [];
        const change = (ids: readonly string[]): Change => ({
          before: ids.filter((id) => holds(id, "before")).length,
          after: ids.filter((id) => holds(id, "after")).length,
          of: ids.length,
        });
        return [{ measure, students: change(counted), others: others.length > 0 ? change(others) : null }];
      }),
    };
  },
});

interface Followed {
  readonly row: InterventionsTable;
  readonly record: ClassRecord;
  readonly period: Period;
}

async function generalMeasures({ db }: Sources, { row, record, period }: Followed): Promise<Measures> {
  const { parameters } = await activeVersion(db, helpModel);
  const features = { before: featuresAsOf(record, period.before), after: featuresAsOf(record, period.after) };
  const activity = await loadActivity(db, row.course_id, record);
  const students = new Map(record.students.map((student) => [student.personId, student]));
  const activeFrom = { before: period.before - followUpMs, after: period.before };
  return {
    caught_up: (id, when) =>
      (students.get(id)?.work ?? []).every(
        (work) => !isDue(work, period.before) || isDone(knownAt(work, period[when])),
      ),
    active: (id, when) =>
      Object.values(activity.get(id) ?? {})
        .flat()
        .some((at) => at > activeFrom[when] && at <= period[when]),
    // Leaving the course must not look like a success.
    needs_help: (id, when) =>
      (students.get(id)?.leftAt ?? Infinity) <= period[when] ||
      forecast(parameters, withEvidence(features[when].get(id))).reasons.length > 0,
  };
}

async function topicMeasures(
  sources: Sources,
  { row, record, period }: Followed,
  studentIds: readonly string[],
): Promise<Measures> {
  const { course_id: courseId, subject_id: subjectId } = row;
  switch (row.topic) {
    case "needs_help":
      return {};
    case "missing_work": {
      const workOf = new Map(
        record.students.map(({ personId, work }) => [
          personId,
          work.filter((each) => each.columnId === subjectId),
        ]),
      );
      return {
        submitted: (id, when) => (workOf.get(id) ?? []).some((work) => isDone(knownAt(work, period[when]))),
      };
    }
    case "unopened_module": {
      const modules = await moduleOpenings(sources, { courseId, studentIds, now: period.after });
      const opened = modules.get(subjectId);
      return opened ? { opened: (id, when) => (opened.get(id) ?? Infinity) <= period[when] } : {};
    }
    case "weak_skill": {
      const levels = await levelsInSkill(sources, { row, period }, studentIds);
      return {
        mastered: (id, when) => levels.get(id)?.[when] === "mastered",
        needs_practice: (id, when) => levels.get(id)?.[when] === "needs_practice",
      };
    }
  }
}

async function levelsInSkill(
  { db, slices }: Sources,
  { row, period }: Omit<Followed, "record">,
  allIds: readonly string[],
) {
  const levels = new Map<string, Record<keyof Period, MasteryLevel | undefined>>();
  for (let from = 0; from < allIds.length; from += tracedStudents.atOnce) {
    const studentIds = allIds.slice(from, from + tracedStudents.atOnce);
    const question = { slices, courseId: row.course_id, studentIds, now: period.after };
    for (const [studentId, { evidence }] of await masteryOfStudents(db, question)) {
      const levelAt = (time: number) =>
        evidence.findLast(({ skillId, at }) => skillId === row.subject_id && at <= time)?.after.level;
      levels.set(studentId, { before: levelAt(period.before), after: levelAt(period.after) });
    }
  }
  return levels;
}
