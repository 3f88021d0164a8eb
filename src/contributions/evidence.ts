/**
 * What students have done that says something about their skills. Evidence isn't copied: the skills slice asks its owner
 * each time. So old, late, regraded, merged and erased answers need no handling of their own.
 */
import type { Database } from "#engines/store/port.ts";
import { contributionPoint } from "#kernel/contributions/point.ts";
import type { EventRule, EventType } from "#kernel/declare/event.ts";
import type { Looking, Subject } from "./subject.ts";

/** One answer, one graded criterion, or one material that was read. */
export interface Evidence {
  readonly studentId: string;
  /** Unique in its source. It orders evidence with the same time, and of two with the same id only one counts. */
  readonly id: string;
  /** The id of the question in the bank, of the material, or of one of the source's `criteria`. */
  readonly taskId: string;
  /** For a task that was made for one skill, and so isn't matched to any. */
  readonly skillId?: string;
  /** When the student did it, in milliseconds UTC. */
  readonly at: number;
  /** The share of the points, from 0 to 1. Null for what can't be right or wrong, such as reading. */
  readonly credit: number | null;
  /** Whether the student gave the credit themselves. It then counts less. */
  readonly isSelfRated?: boolean;
  /** From when the student may know this credit. 0 for always, Infinity while no such time is known. */
  readonly shownFrom: number;
  /** The quiz, game, assignment or material: a thing of the source's `about`. */
  readonly subjectId?: string;
}

/** Evidence with the course that it counts in. */
export interface CourseEvidence extends Evidence {
  readonly courseId: string;
}

export interface EvidenceQuestion extends Omit<Looking, "database"> {
  /** Never empty. */
  readonly courseIds: readonly string[];
  /** Never empty, and at most 100. */
  readonly studentIds: readonly string[];
}

/** Evidence of these students was added, changed or removed. Without `studentIds`, that of the whole class. */
export interface EvidenceChange {
  readonly courseId: string;
  readonly studentIds?: readonly string[];
}

/** A criterion of a rubric, to be matched to a skill. */
export interface GradedCriterion {
  /** Unique in the course. */
  readonly id: string;
  /** The activity that it grades. It's matched among the skills of that activity's module. */
  readonly activityId: string;
  readonly title: string;
  readonly description: string;
  /** Only for a problem, which is matched by searching the materials. */
  readonly lookup?: ProblemLookup;
}

export interface ProblemLookup {
  /** The module of its problem sheet, or empty. */
  readonly moduleId: string;
  /** What to search for. */
  readonly question: string;
  /**
   * The file hashes of problem sheets. A sheet can also be a material, but must not count as the material that teaches its own
   * problems.
   */
  readonly sheetHashes: readonly string[];
}

export interface EvidenceSource {
  /** `quiz`, `practice`. The app translates it. */
  readonly kind: string;
  /** Gives the titles and pages of `subjectId`. */
  readonly about?: Subject;
  /** All evidence of these students, in any order, whether they may know it or not. */
  ofStudents(database: Database, question: EvidenceQuestion): Promise<readonly CourseEvidence[]>;
  /** The events after which the class's stored mastery is out of date. */
  readonly changes: readonly EventRule<EvidenceChange>[];
  /** For sources whose tasks are neither questions nor materials. */
  readonly criteria?: {
    inCourse(database: Database, courseId: string): Promise<readonly GradedCriterion[]>;
    readonly changedBy: readonly EventType<{ courseId: string }>[];
  };
}

/** Makes what students do count toward their skills. */
export const learningEvidence = contributionPoint<EvidenceSource>();
