/** What a slice lists on a student's home page as new since the last visit. */

import { contributionPoint } from "#kernel/contributions/point.ts";
import type { Person } from "#kernel/declare/actor.ts";
import type { AttendedCourse } from "../members/attended.ts";
import type { Subject, Viewing } from "./subject.ts";

export interface NewsQuestion extends Viewing {
  readonly actor: Person;
  /** Courses that the actor takes. Never empty. */
  readonly courses: readonly AttendedCourse[];
  /** Not included. */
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

/** Declares a kind of news. New grades need none: they come from `gradeColumns`. */
export const news = contributionPoint<{
  readonly kind: string;
  readonly about: Subject;
  /** Up to `limit` new things that the actor may see. */
  since(question: NewsQuestion): Promise<readonly NewThing[]>;
}>();
