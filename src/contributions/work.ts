/** Work that students have to do. The progress slice shows what is due, and counts what is done. */
import { z } from "zod";
import type { Database } from "#engines/store/port.ts";
import { contributionPoint } from "#kernel/contributions/point.ts";
import type { Subject } from "./subject.ts";

/** How far a student is with an activity. */
export const WorkState = z
  .enum(["upcoming", "to_do", "draft", "submitted", "late", "graded", "missing", "closed"])
  .meta({
    id: "WorkState",
    description: "`closed` is for work that the student couldn't submit in time, so it isn't missing.",
  });
export type WorkState = z.output<typeof WorkState>;

/** An activity, for one student. */
export interface OwnWork {
  readonly id: string;
  readonly courseId: string;
  readonly title: string;
  readonly state: WorkState;
  readonly dueAt: number | null;
  /** When it closes. */
  readonly untilAt: number | null;
  /** Whether the student has an extension. */
  readonly isOwnDate: boolean;
  /** When the student submitted it, or null. */
  readonly receivedAt: number | null;
  /** Whether it's graded anonymously. Then graders never see it next to a name. */
  readonly hidesNames: boolean;
}

/** A student's work, without what is graded anonymously. */
export interface StudentWork {
  /** Activities for this student, without excused ones. */
  readonly expected: number;
  readonly submitted: number;
  readonly late: number;
  readonly missing: number;
  readonly lastSubmittedAt: number | null;
}

export interface CourseWork {
  readonly students: ReadonlyMap<string, StudentWork>;
  /** Anonymous activities that are left out. */
  readonly unnamed: number;
}

export interface PersonQuestion {
  readonly personId: string;
  /** Courses that the person takes. Never empty. */
  readonly courseIds: readonly string[];
  readonly now: number;
}

export interface ClassQuestion {
  readonly courseId: string;
  readonly studentIds: readonly string[];
  /** Who is excused from what, by `gradeKey`. */
  readonly excused: ReadonlySet<string>;
  readonly now: number;
}

/** Puts work on the list of what is due, for students and their observers. */
export const dueWork = contributionPoint<{
  readonly about: Subject;
  /** All work that the student can see in these courses. */
  ofPerson(database: Database, question: PersonQuestion): Promise<readonly OwnWork[]>;
  /** Makes the work count as progress: the same as `ofPerson`, summed up for a class in a fixed number of queries. */
  progress?(database: Database, question: ClassQuestion): Promise<CourseWork>;
}>();

/** When each student last did something in a course that isn't due work. Active students aren't reported as idle. */
export const lastActive =
  contributionPoint<(database: Database, courseId: string) => Promise<ReadonlyMap<string, number>>>();
