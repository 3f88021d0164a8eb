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
  /** The owners who may not count as everyone else. */
  ownerIds(): string[];
  isFor(id: string, ownerId: string): boolean;
  /** The activities that aren't for this student. */
  hiddenFrom(studentId: string): string[];
  /** What the owner was assigned, for `decideDates`. Empty if it isn't for them. */
  of(id: string, ownerId: string): readonly Dates[];
  /** The same for all assignees or the wanted ones, and everyone else. */
  all(id: string, isWanted?: (assignee: { readonly id: string }) => boolean): readonly Dates[];
  /** The owner's dates without extensions, given the activity's. */
  datesOf(id: string, ownerId: string, activity: Partial<Dates>): Dates;
  /** The dates of each assignee, and of everyone else. */
  allDates(id: string, activity: Partial<Dates>): Dates[];
  /** The assignees that cover a student. */
  assigneeIds(id: string, studentId: string): string[];
  /** When a change of sections gave it to the student, or 0. What was due before then isn't missing. */
  since(id: string, studentId: string): number;
}
