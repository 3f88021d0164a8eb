/** What several slices need to know about graded work: the questions that it asks, and the files of its task. */

import type { Database } from "#engines/store/port.ts";
import { contributionPoint } from "#kernel/contributions/point.ts";
import type { FileReference } from "#kernel/files/held-blobs.ts";
import type { SubjectAddress } from "./subject.ts";

/**
 * `reserved`: the keys must stay secret. `open`: it isn't graded, but students can still take it. `revealed`: it's over
 * for everyone, and students may see the keys. They were asked the questions as those were at `askedAt`.
 */
export type UseState =
  { readonly state: "reserved" | "open" } | { readonly state: "revealed"; readonly askedAt: number };

/** The questions of the bank that some work asks, and the pools that it draws from. */
export type ItemUse = UseState & {
  readonly id: string;
  readonly title: string;
  /** When it was last changed, if it's graded and someone can still take it. Otherwise null. */
  readonly pendingSince: number | null;
  readonly itemIds: readonly string[];
  readonly pools: readonly {
    readonly category: string[];
    readonly tags: string[];
    readonly type?: string | undefined;
    readonly difficulty?: string | undefined;
  }[];
};

/** The key for one student and one activity in a map. */
export function gradeKey(workId: string, studentId: string): string {
  return `${workId} ${studentId}`;
}

/**
 * The files that belong to the task of some work, so that the tutor recognizes what they ask. With `since`, also former ones added
 * after then. A slice that doesn't keep those calls `rememberTaskFiles` instead.
 */
export const taskFiles =
  contributionPoint<
    (database: Database, work: SubjectAddress, since?: number) => Promise<readonly FileReference[]>
  >();
