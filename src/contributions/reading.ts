/** What students have to read. The progress slice counts it, and shows where they left off. */

import { z } from "zod";
import type { Time } from "#base/time.ts";
import type { Database } from "#engines/store/port.ts";
import { type Contributors, contributionPoint } from "#kernel/contributions/point.ts";
import type { Person } from "#kernel/declare/actor.ts";
import { serverText } from "#kernel/declare/server-text.ts";
import type { ContentsPosition } from "./contents.ts";
import type { ClassQuestion } from "./membership.ts";
import type { Subject } from "./subject.ts";

/** How far a student is with something to read. Work never has one of these states. */
export const readingStates = ["unread", "opened", "read", "locked"] as const;

/** Why a student can't open something yet, or anymore. */
export const MaterialLock = z
  .object({
    kind: z.enum(["from", "until", "after_material", "after_assignment", "group"]),
    at: z.int().nullable().meta({ description: "The date for `from` and `until`, in milliseconds UTC." }),
    materialId: z.string().nullable(),
    materialTitle: z
      .string()
      .nullable()
      .meta({ description: "The material to read first. Null if it's a draft." }),
    assignmentId: z.string().nullable(),
    groupIds: z.array(z.string()).meta({ description: "The groups that can open it." }),
    reason: serverText.meta({ description: "The reason as a sentence, and what unlocks the material." }),
  })
  .meta({ id: "MaterialLock" });
export type MaterialLock = z.output<typeof MaterialLock>;

/** Something to read, for one student. */
export interface OwnReading {
  readonly id: string;
  readonly title: string;
  readonly position: ContentsPosition;
  readonly state: (typeof readingStates)[number];
  /** Whether it counts toward the student's progress. */
  readonly isCounted: boolean;
  readonly locks: readonly MaterialLock[];
  /** Where the student left off: a page, or the second of a recording. */
  readonly place: number | null;
}

export interface StartedReading extends Pick<OwnReading, "id" | "title" | "place"> {
  readonly courseId: string;
  /** Null if it has no pages. */
  readonly pages: number | null;
  /** Milliseconds UTC. */
  readonly openedAt: number;
}

export interface StudentReading {
  /** How many things count for this student. */
  readonly expected: number;
  readonly read: number;
  readonly lastOpenedAt: number | null;
}

export interface ReaderQuestion {
  readonly courseId: string;
  readonly studentId: string;
  /** Whether the answer is for people who grade this student. Then it must not reveal anonymous work. */
  readonly isForGraders: boolean;
  readonly now: Time;
  /** They say when the work that a solution waits for is over. */
  readonly slices: Contributors;
}

export interface StartedQuestion {
  readonly actor: Person;
  /** Courses that the actor takes. Never empty. */
  readonly courseIds: readonly string[];
  readonly limit: number;
  readonly now: Time;
  readonly slices: Contributors;
}

/** Makes reading a kind of thing count as progress. */
export const courseReading = contributionPoint<{
  readonly about: Subject;
  /** All that the student can see in the course, locked or not. */
  readonly ofStudent: (database: Database, question: ReaderQuestion) => Promise<readonly OwnReading[]>;
  /** The same, summed up for each student in a fixed number of queries. */
  ofClass(database: Database, question: ClassQuestion): Promise<ReadonlyMap<string, StudentReading>>;
  /** For the home page: what the actor has started and can still open, latest first. */
  readonly started: (database: Database, question: StartedQuestion) => Promise<readonly StartedReading[]>;
}>();
