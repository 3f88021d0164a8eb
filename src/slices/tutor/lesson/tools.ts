/** What only a lesson works with, besides the `Tools` of both paths. */
import type { CheckedWork, CoachedPart, WorkToCheck } from "#contributions/coaching.ts";
import type { Tools } from "../pipeline/tools.ts";

/** The practice problem that is open next to the chat. */
export interface Coach {
  readonly parts: readonly CoachedPart[];
  /** Missing if the model hasn't passed the trial for it. */
  check?(part: CoachedPart, work: Omit<WorkToCheck, "blobs">): Promise<CheckedWork>;
}

/** All of these are missing where others read the answer. */
export interface LessonTools extends Tools {
  readonly coach?: Coach | undefined;
}
