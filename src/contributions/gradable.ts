/** Work that people grade. The ai-grading slice proposes grades for it, and hands each decision back to its owner. */
import type { Actor } from "#kernel/declare/actor.ts";
import { eventType } from "#kernel/declare/event.ts";
import type { Slice } from "#kernel/declare/slice.ts";
import type { Step } from "#kernel/declare/step.ts";
import type { FileReference } from "#kernel/files/held-blobs.ts";
import type { CourseAccess } from "./membership.ts";
import type { Viewing } from "./subject.ts";

/** Emitted when some of the work gets another author, or loses or gains a page. It doesn't say which one, because names can be hidden. */
export const workRearranged = eventType<{ courseId: string; workId: string }>("work.rearranged");

/** An assignment, or one question of a quiz or on paper. */
export interface TaskAddress {
  readonly courseId: string;
  readonly workId: string;
  /** Empty if the work is graded as a whole. */
  readonly partId: string;
}

interface Described {
  readonly title: string;
  readonly description: string;
}

interface TaskCriterion extends Described {
  readonly criterionId: string;
  readonly levels: (Described & { readonly levelId: string; readonly points: number })[];
}

export interface GivenGrade {
  /** Before any late deduction. Ignored when a grade with levels is written. */
  readonly points: number;
  readonly levels: {
    readonly criterionId: string;
    readonly levelId: string;
    readonly note: string;
    readonly points?: number | undefined;
  }[];
  readonly feedback: string;
  /**
   * Only set if the grade has deductions, or points between two levels. Such a grade can be copied to similar answers. It can only
   * be edited on the assignment's or quiz's own grading page, unless the answer is handwritten.
   */
  readonly details?: { readonly startPoints: number; readonly deductionIds: string[] } | undefined;
}

/** What a task has if its answers are pictures. */
export interface Handwriting {
  /** The list that its graders share, the oldest first. */
  readonly deductions: { readonly deductionId: string; readonly title: string; readonly points: number }[];
  /** Whether the pictures are whole pages, on which no name is covered. */
  readonly hasWholePages: boolean;
  /** How many papers have no student yet. Their answers have no authors, so no one can consent for them. */
  readonly unmatched: number;
}

export interface GradableAnswer {
  readonly id: string;
  /** Never shown: grading can be anonymous. */
  readonly authorIds: readonly string[];
  /** A name or a pseudonym. */
  readonly label: string;
  /** The page with the original. */
  readonly path: string;
  /** Changes when the student's work does. Never shown. */
  readonly edition: string;
  /** Changes with the work and with its grade. */
  readonly version: number;
  /** The grade for this edition. */
  readonly grade: GivenGrade | null;
}

/** The command in which a person who teaches the course decides. */
export interface Deciding extends Omit<Step<never>, "tx"> {
  readonly actor: Actor;
  readonly access: CourseAccess;
  readonly slices: readonly Slice[];
}

/** Its methods use the snapshot or transaction that it was opened on. */
export interface GradableTask {
  readonly title: string;
  /** The page where its grades are listed and released. */
  readonly path: string;
  readonly question: string;
  /** A model answer, or empty. */
  readonly reference: string;
  /** What its author wrote for graders, or empty. */
  readonly notes: string;
  /** Empty without a rubric. */
  readonly criteria: TaskCriterion[];
  readonly pointsMax: number;
  /** Why nothing may be proposed: two graders must each form their own opinion, and variants can't be compared. */
  readonly byHandBecause: "two_graders" | "variants" | null;
  readonly handwriting?: Handwriting;
  /** Whether students see a new grade without anyone releasing it. */
  showsGrades(now: number): Promise<boolean>;
  /** All that can be graded, or those of `ids`, which is never empty. */
  answers(ids?: readonly string[]): Promise<readonly GradableAnswer[]>;
  /** The files of a handwritten answer are its pictures. It `isPartial` if the rest may be on a page that isn't among them. */
  contentOf(id: string): Promise<{
    readonly text: string;
    readonly files: readonly FileReference[];
    readonly isPartial?: boolean;
  }>;
  /** Grades by the same rules as the owner's page, and refuses like it. */
  grade(deciding: Deciding, seen: Pick<GradableAnswer, "id" | "version">, grade: GivenGrade): Promise<void>;
  /** Replaces the feedback of a graded answer, and leaves its points alone. */
  setFeedback(deciding: Deciding, id: string, feedback: string): Promise<void>;
  /** The grade of the actor's own answer, which can be for an earlier edition. Null unless the actor can see it now. */
  readonly ownGrade: (
    viewing: Omit<Viewing, "database">,
    id: string,
  ) => Promise<(GivenGrade & { readonly edition: string; readonly by: string }) | null>;
}
