/** The contents of a course: its materials, and the activities among them. */

/** Where something is in the contents of a course. */
export interface ContentsPosition {
  /** Empty for the general contents. */
  readonly moduleId: string;
  /** Lower numbers come first in the module. */
  readonly order: number;
}
