/** What a slice lists on the home page: news for students, and unanswered questions for instructors. */

import type { Database } from "#engines/store/port.ts";
import { contributionPoint } from "#kernel/contributions/point.ts";
import type { Person } from "#kernel/declare/actor.ts";
import type { AttendedCourse } from "./membership.ts";
import type { Subject, Viewing } from "./subject.ts";

export interface NewsQuestion extends Viewing {
  readonly actor: Person;
  /** Courses that the actor takes. Never empty. */
  readonly courses: readonly AttendedCourse[];
  /** Only things after this time count as new. */
  readonly since: number;
  readonly limit: number;
}

export interface NewThing {
  readonly id: string;
  readonly courseId: string;
  readonly title: string;
  /** Milliseconds UTC. */
  readonly at: number;
}

/** Declares a kind of news. New grades need none: they come from standings. */
export const news = contributionPoint<{
  readonly kind: string;
  readonly about: Subject;
  /** Up to `limit` new things that the actor may see. */
  readonly since: (question: NewsQuestion) => Promise<readonly NewThing[]>;
}>();

export interface UnansweredQuestion extends Omit<NewThing, "at"> {
  /** Milliseconds UTC. */
  readonly waitingSince: number;
}

/** Up to `limit` questions that wait for an instructor, longest waiting first. `courseIds` is never empty. */
export const unansweredQuestions =
  contributionPoint<
    (
      database: Database,
      courseIds: readonly string[],
      limit: number,
    ) => Promise<readonly UnansweredQuestion[]>
  >();
