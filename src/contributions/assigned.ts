/** Who activities are for, and with which dates. The courses slice loads it with `loadAssigned`. */

/** Milliseconds UTC. */
export interface Dates {
  readonly opensAt: number | null;
  readonly dueAt: number | null;
  readonly closesAt: number | null;
}

/** Each `id` is an activity's. An owner is a student or, for group work, a group. */
export interface Assigned {
  /** The activities that have assignees. */
  readonly ids: ReadonlySet<string>;
  /** The owners whose activities or dates may differ from those of "everyone else", such as students in sections or assigned by name. */
  ownerIds(): string[];
  isFor(id: string, ownerId: string): boolean;
  /** The activities that aren't for this student. */
  hiddenFrom(studentId: string): string[];
  /**
   * What the owner was assigned, for `decideDates`. Empty if it isn't for them. A student also has the dates of `groupId`, or by
   * default of their current group.
   */
  of(id: string, ownerId: string, groupId?: string | null): readonly Dates[];
  /** Like `of`, but lists the dates of all assignees (or those that `isWanted` accepts), and those for everyone else. */
  all(id: string, isWanted?: (assignee: { readonly id: string }) => boolean): readonly Dates[];
  /** The owner's dates without extensions, given the activity's. */
  datesOf(id: string, ownerId: string, activity: Partial<Dates>): Dates;
  /** The dates of each assignee, and of everyone else. */
  allDates(id: string, activity: Partial<Dates>): Dates[];
  /** Whether the student has only kept it so that they can finish what they may have started. */
  isOptional(id: string, studentId: string): boolean;
}
