/** Describes a fixture for upgrade tests: the people, courses and work of a term that an earlier release saved. */
import { join } from "node:path";

/** A release's school (`zip`), or what that release answered about it (`txt`). */
export const termFile = (release: string, type: "zip" | "txt") =>
  join(import.meta.dirname, "testdata", `${release}.${type}`);

export type WorkKind =
  | "assignment"
  | "quiz"
  | "survey"
  | "game"
  | "review"
  | "class"
  | "scorm"
  | "link"
  | "column"
  | "paper"
  // These aren't work, but have a history of grades.
  | "submission"
  | "quiz_answer"
  | "paper_answer"
  | "cell"
  | "final_grade";

export interface Work {
  readonly kind: WorkKind;
  readonly id: string;
  /** Unique in its course. */
  readonly title: string;
  /** The other ids that are needed to read this work, by the name of their input field. */
  readonly ids?: Readonly<Record<string, string>>;
}

export interface KeptTerm {
  /** The clock's time when the earlier release's API responses were recorded. */
  readonly now: number;
  /** By first name. The instructor is `grace`. */
  readonly people: Readonly<Record<string, { readonly id: string; readonly token: string }>>;
  readonly courses: readonly {
    readonly code: string;
    readonly courseId: string;
    /** Also students who have left. */
    readonly students: readonly string[];
    readonly work: readonly Work[];
  }[];
  /** A readable name for each id, which replaces it in the recorded API responses. */
  readonly names: Readonly<Record<string, string>>;
}
