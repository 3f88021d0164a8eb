/** What students can choose to study, and who has. It's recommended to students, and shows instructors who opened what. */

import { z } from "zod";
import type { Time } from "#base/time.ts";
import type { Database } from "#engines/store/port.ts";
import { contributionPoint } from "#kernel/contributions/point.ts";
import type { ContentsPosition } from "./contents.ts";
import type { Subject } from "./subject.ts";

export const StudyMedium = z
  .enum(["reading", "recording", "questions"])
  .meta({ id: "StudyMedium", description: "Something to read, to watch or listen to, or to answer." });
export type StudyMedium = z.output<typeof StudyMedium>;

export interface StudyItem {
  readonly id: string;
  readonly medium: StudyMedium;
  /** Where the item is in the course's contents. Null for an activity, whose position is stored in its own row. */
  readonly position: ContentsPosition | null;
}

export interface StudyItemUse {
  readonly id: string;
  readonly studentId: string;
  /** The earliest use that is known, in milliseconds UTC. */
  readonly at: number;
}

export const studyItems = contributionPoint<{
  readonly about: Subject;
  /** Can include what some or all students can't see. `about.seenBy` decides that. */
  readonly inCourse: (database: Database, courseId: string, now: Time) => Promise<readonly StudyItem[]>;
  /** For things that a class is expected to open: those of `ids` that every student can open now. */
  openToAll?(
    database: Database,
    question: { readonly courseId: string; readonly ids: readonly string[]; readonly now: number },
  ): Promise<ReadonlySet<string>>;
  /** One entry for each student and item that they have opened. `studentIds` is never empty. */
  uses(database: Database, courseId: string, studentIds: readonly string[]): Promise<readonly StudyItemUse[]>;
}>();
