/** What a kind of work adds to the first form. Its texts are functions, because the reader's language loads later. */
import type { useDefaultAssignTo } from "../assign/default-assign-to.ts";

/** What people have entered in the first form. */
export interface FirstValues {
  readonly courseId: string;
  readonly title: string;
  /** Milliseconds UTC. */
  readonly date: number | null;
  /** 0 if they follow from its questions, or were left empty. */
  readonly points: number;
  /** Undefined if the course has no categories, or the work isn't graded. */
  readonly categoryId: string | null | undefined;
  readonly isSwitchOn: boolean;
  /** Empty unless the kind has a `textLabel`. */
  readonly text: string;
  /** To spread into the command's input. It keeps a limited assistant's work within their sections. */
  readonly assigned: ReturnType<typeof useDefaultAssignTo>;
}

export interface NewKind {
  /**
   * For kinds that share an entry of the New menu, the form asks which one to create. Each kind gives its answer, and the first
   * also gives the question.
   */
  readonly choice?: () => { readonly answer: string; readonly question?: string };
  /** What the date means. */
  readonly date: "due" | "closes" | "held";
  /** The points to start with. `optional` starts empty, and is then not graded. */
  readonly points: number | "optional" | "fromQuestions";
  readonly switch?: { readonly label: () => string; readonly startsOn?: true; readonly endsGrading?: true };
  /** For work that needs a text from the start. It's published at once, and has no draft. */
  readonly textLabel?: () => string;
  /** What students will do, and what is decided for the instructor. */
  hint(isSwitchOn: boolean): string;
  /** Returns the page where the instructor goes on, and its id if it can be put into a module. */
  create(values: FirstValues, key: string): Promise<{ readonly path: string; readonly activityId?: string }>;
}
