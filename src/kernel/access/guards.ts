/** Rules that hold for every operation and room. The kernel applies them after the policy, so no slice can forget one. */

import { contributionPoint } from "../contributions/point.ts";
import type { Operation } from "../declare/operation.ts";
import type { Decision, Permission, Question } from "../declare/policy.ts";
import type { Slice } from "../declare/slice.ts";
import type { DeclaredTables } from "../declare/table.ts";
import type { Action } from "./token-limits.ts";

/** An access check for an operation or room. `slices` is required here, because without them their guards would silently be skipped. */
export interface GuardedQuestion extends Question<unknown> {
  readonly slices: readonly Slice[];
}

/** Narrows what the policy of the operation or room with this name has decided. */
export const accessGuards =
  contributionPoint<(decision: Decision, question: GuardedQuestion, name: string) => Promise<Decision>>();

/** A row of any table. */
export type AnyRow = Readonly<Record<string, unknown>>;

/** What a command has done to a row. `before` is null if it was added, and `after` if it was deleted. */
export interface RowChange {
  readonly table: string;
  readonly before: AnyRow | null;
  readonly after: AnyRow | null;
}

/** Starts recording the handler's writes to these tables. It returns a function with which a check reads the changes. */
export type WatchRows = (tables: DeclaredTables) => () => Promise<RowChange[]>;

/** Runs before a command's handler or a job's `asCommand`, and returns checks for after it. One that throws a refusal undoes the command. */
export const changeGuards =
  contributionPoint<
    (
      permission: Permission,
      question: GuardedQuestion,
      command: Pick<Operation, "leavesWorkAlone" | "assistantsMay">,
      watchRows: WatchRows,
    ) => Promise<(() => Promise<void>)[]>
  >();

type Named = readonly { readonly name: string }[];

/** What students can still use during closed-book work. `docs/reference/closed-book.md` is written from these. */
export interface StaysOpen {
  /** What it is, and why it stays open. For instructors. */
  readonly reason: string;
  /** The operations and rooms that stay open. By default, everything in the slice whose policy checks no course. */
  readonly only?: Named;
  readonly except?: Named;
  /** Whether this call stays open, based on what the policy found. */
  when?(found: unknown, question: Question<unknown>): boolean;
  /** Whether this call stays open during these activities, which are the student's open closed-book work. */
  during?(
    activityIds: readonly string[],
    found: unknown,
    question: Question<unknown>,
  ): boolean | Promise<boolean>;
}

/** What students can still use during an exam in a room. That's decided first, and closed book applies as well. */
export interface OpenInExamRoom extends Pick<StaysOpen, "reason" | "when" | "during"> {
  readonly only: Named;
  /**
   * By default, only the browser that has the attempt gets access, in the exam's course. Anything opened wider must return
   * nothing that a student wrote, or it would carry answers into the room.
   */
  readonly alsoFor?: "other_sign_ins" | "other_sign_ins_and_courses";
  /** If set, these operations are refused in Safe Exam Browser while no attempt is running. */
  readonly needsAttempt?: true;
}

/** What teaching assistants who are limited to their sections can use. */
export interface WithinSections {
  /**
   * Why these operations show nothing of other sections' students. A command's effects on those students are checked after it has
   * run.
   */
  readonly reason: string;
  /** The operations and rooms that this applies to. By default, everything in the slice whose policy checks no course. */
  readonly only?: Named;
  /**
   * The students whose work the call is about, based on what the policy found. The call is refused unless one of them is in the
   * assistant's sections.
   */
  students?(found: unknown, question: Question<unknown>): readonly string[] | Promise<readonly string[]>;
  /**
   * Whether an instructor has assigned this work to the assistant, such as a mixed team. The call may then concern other students
   * too. `ownIds` are the assistant's own students.
   */
  isAssigned?(
    found: unknown,
    question: Question<unknown>,
    ownIds: ReadonlySet<string>,
  ): boolean | Promise<boolean>;
  /** Whether `students` own work in the activity that the policy found. Anonymous work stays in its old sections after a move. */
  readonly isAboutWork?: true;
  /** For commands that create an activity, or change the one that their policy found. It must be only for the assistant's sections. */
  readonly changesActivity?: true;
}

/** The slice of an operation or room. */
export const sliceOf = ({ slices }: GuardedQuestion, name: string) =>
  slices.find((slice) => name.startsWith(`${slice.name}.`));

/** Uploading a file isn't an operation, but it could carry answers into an exam. So a slice gives uploads a name that guards can list. */
export const uploadAction = contributionPoint<Action>();
