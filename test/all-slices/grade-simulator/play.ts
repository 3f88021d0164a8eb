/** One simulated term: its course in the school, the record of what was done there, and the story that a failure prints. */
import type { OperationName, OutputOf } from "#app/client-types.ts";
import { grading } from "#app/releases/graded-term/grading.ts";
import { adding } from "#app/releases/term/add-work.ts";
import type { Course } from "#app/releases/term/course.ts";
import { doing } from "#app/releases/term/do-work.ts";
import type { Student as Name } from "#app/releases/term/term.ts";
import { present } from "#base/assert.ts";
import type { JsonObject } from "#base/json.ts";
import { dayMs, hourMs } from "#base/time-units.ts";
import type { Chance } from "../../../nemesis/chance.ts";
import { standingOf } from "./calculation/grades.ts";
import type { Reader, Student, Team, Term, Work } from "./calculation/record.ts";

export type Play = ReturnType<typeof playIn>;

/** Something that someone does. It's recorded after the call, so that a refusal records nothing. */
export type Action = () => Promise<void>;

export interface Player extends Student {
  readonly name: Name;
}

/** The points that a page of the work shows to a reader. */
export interface Shown {
  readonly page: string;
  /** Whether it shows the grade that counts. Otherwise, it shows the work's own. */
  readonly isCounted?: true;
  readonly reader: Reader;
  readonly points: number | null | undefined;
}

/** A piece of work, and what can be done with it. */
export interface Piece {
  readonly work: Work;
  /** What staff can do, apart from what the gradebook offers for all work. List one twice to make it likelier. */
  readonly actions: readonly Action[];
  /** Steps that have their own time. */
  readonly planned?: readonly Step[];
  /** How often a student submits at most. The default is once. */
  readonly attemptsMax?: number;
  /** Whether it accepts nothing late. */
  readonly closesWhenDue?: boolean;
  submit?(student: Player): Promise<void>;
  /** What grades and releases everything that still waits. */
  finishing?(): readonly Action[];
  pagesOf?(student: Player): Promise<readonly Shown[]>;
}

export interface Step {
  readonly at: number;
  readonly action: Action;
}

export function playIn(
  course: Course,
  chance: Chance,
  record: Term,
  players: readonly Player[],
  teams: readonly Team[],
) {
  const { term } = course;
  const { clock, finishWork } = term.school();
  const startsAt = clock.now();
  const story: string[] = [];
  const disagreements: string[] = [];
  const dates = new Intl.DateTimeFormat("en-GB", {
    timeZone: record.timeZone,
    dateStyle: "medium",
    timeStyle: "medium",
  });
  const standing = (student: Student, reader: Reader) =>
    standingOf({ term: record, student, reader, now: clock.now() });
  return {
    ...{ course, chance, record, players, teams, story, disagreements, startsAt, finishWork, standing },
    ...{ add: adding(course), students: doing(course), staff: grading(course), teach: term.teach },
    now: () => clock.now(),
    waitUntil: (at: number) => clock.skipTo(at),
    dateOf: (at: number | null) => (at === null ? "never" : dates.format(at)),
    /** Few enough that work is often due at the same time. */
    someDueDate: () => startsAt + chance.between(2, 5) * dayMs + chance.pick([0, 0, 9]) * hourMs,
    /** In halves, and often none or all. */
    somePoints: (maximum: number) =>
      chance.oneIn(4) ? chance.pick([0, maximum, maximum]) : chance.between(0, Math.floor(2 * maximum)) / 2,
    enrolled: () => players.filter((student) => !student.hasLeft),
    idOf: (work: Work) => course.idOf(work.title),
    personId: (student: Student) => term.person(student.name).id,
    teamId: (team: Team) => course.teamId(teams.indexOf(team)),
    read: <Operation extends OperationName>(who: Name | "grace", operation: Operation, input: JsonObject) =>
      term.act<OutputOf<Operation>>(who, operation, input),
    gradeOf: (student: Student, reader: Reader, work: Work) =>
      present(
        standing(student, reader).grades.find((grade) => grade.work === work),
        "the work isn't deleted",
      ),
    tell(line: string): void {
      story.push(`${dates.format(clock.now())}  ${line}`);
    },
    compare(what: string, lyceum: unknown, guides: unknown): void {
      if (lyceum !== guides) disagreements.push(`${what}: Lyceum has ${lyceum}, the guides give ${guides}`);
    },
  };
}
