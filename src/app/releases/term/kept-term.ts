/** What is needed to read a school with a term's work that an earlier release has left. */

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
  /** The other ids that it takes to read it, by their fields. */
  readonly ids?: Readonly<Record<string, string>>;
}

export interface KeptTerm {
  /** When the answers were recorded. */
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
  /** What to write instead of each id. */
  readonly names: Readonly<Record<string, string>>;
}
