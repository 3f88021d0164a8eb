/** What an instructor could act on now. Each decision names the students or the skill that its action is for. */
import { dayMs } from "#base/time-units.ts";
import type { PersonName } from "#slices/courses/api.ts";
import type { ClassMastery } from "#slices/skills/api.ts";
import { isDone, isDue, type StudentRecord } from "../help/features.ts";
import type { HelpBand } from "../schema.ts";
import { contactedMax, type Decision, type DecisionTopic, decisionsMax } from "./schema.ts";

/** Older missing work is only a reason why someone may need help. */
const recentlyDueMs = 21 * dayMs;
/** A class is weak in a skill if this share of students who have started it, and at least this many, need more practice. */
const weak = { shareMin: 0.4, studentsMin: 3 };
const perTopicMax = 3;

export interface ClassSituation {
  readonly now: number;
  /** The current students, students who need help most first. */
  readonly students: readonly (Pick<StudentRecord, "work"> & { student: PersonName; band: HelpBand })[];
  /** By id, in the course's order. */
  readonly workTitles: ReadonlyMap<string, string>;
  readonly moduleTitles: ReadonlyMap<string, string>;
  /** Who has opened something, by module. */
  readonly openings: ReadonlyMap<string, ReadonlyMap<string, unknown>>;
  readonly mastery: ClassMastery;
  /** Whether a recent intervention covers this. For a skill, it's asked without a student. */
  isHandled(topic: DecisionTopic, subjectId: string, studentId?: string): boolean;
}

/** The most urgent first. Topics take turns, so that one can't crowd out the others. */
export function decisionsFor(situation: ClassSituation): Decision[] {
  const topics = [needsHelp, missingWork, unopenedModules, weakSkills].map((find) =>
    find(situation).filter(({ count }) => count > 0),
  );
  return Array.from({ length: perTopicMax }, (_, turn) => topics.flatMap((found) => found[turn] ?? []))
    .flat()
    .slice(0, decisionsMax);
}

function needsHelp(situation: ClassSituation): Decision[] {
  return [aboutStudents(situation, { topic: "needs_help", subject: null }, ({ band }) => band === "high")];
}

/** The latest due date first. */
function missingWork(situation: ClassSituation): Decision[] {
  const { now, students, workTitles } = situation;
  const missing = students
    .flatMap(({ student, work }) => work.map((each) => ({ ...each, personId: student.personId })))
    .filter((work) => isDue(work, now) && !isDue(work, now - recentlyDueMs) && !isDone(work))
    .sort((one, other) => (other.dueAt ?? 0) - (one.dueAt ?? 0));
  return [...Map.groupBy(missing, ({ columnId }) => columnId)].map(([subjectId, work]) => {
    const owing = new Set(work.map(({ personId }) => personId));
    const subject = { subjectId, title: workTitles.get(subjectId) ?? "" };
    return aboutStudents(situation, { topic: "missing_work", subject }, ({ student }) =>
      owing.has(student.personId),
    );
  });
}

/** Only the latest module that half of the class has reached. Students who lack earlier ones mostly lack this one too. */
function unopenedModules(situation: ClassSituation): Decision[] {
  const { students, moduleTitles, openings } = situation;
  const reached = [...moduleTitles].findLast(([id]) => (openings.get(id)?.size ?? 0) * 2 >= students.length);
  if (reached === undefined) return [];
  const [subjectId, title] = reached;
  return [
    aboutStudents(
      situation,
      { topic: "unopened_module", subject: { subjectId, title } },
      ({ student }) => openings.get(subjectId)?.has(student.personId) !== true,
    ),
  ];
}

/** The weakest first. */
function weakSkills({ mastery, isHandled }: ClassSituation): Decision[] {
  return mastery.skills
    .filter(({ skillId }) => !isHandled("weak_skill", skillId))
    .map(({ skillId, title }): Decision => {
      // The same students as in the bar of this skill.
      const tried = [...mastery.students.values()]
        .flatMap((skills) => skills.get(skillId) ?? [])
        .filter(({ level }) => level !== "not_started");
      return {
        topic: "weak_skill",
        subject: { subjectId: skillId, title },
        count: tried.filter(({ level }) => level === "needs_practice").length,
        of: tried.length,
        students: [],
      };
    })
    .filter(({ count, of }) => count >= Math.max(weak.studentsMin, weak.shareMin * of))
    .sort((one, other) => other.count / other.of - one.count / one.of);
}

function aboutStudents(
  { students, isHandled }: ClassSituation,
  { topic, subject }: Pick<Decision, "topic" | "subject">,
  isAffected: (student: ClassSituation["students"][number]) => boolean,
): Decision {
  const affected = students
    .filter(isAffected)
    .map(({ student }) => student)
    .filter(({ personId }) => !isHandled(topic, subject?.subjectId ?? "", personId));
  return {
    topic,
    subject,
    count: affected.length,
    of: students.length,
    students: affected.slice(0, contactedMax),
  };
}
