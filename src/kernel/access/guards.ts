/** Rules that hold for every operation and room. The kernel applies them after the policy, so no slice can forget one. */

import { contributionPoint } from "../contributions/point.ts";
import type { Operation } from "../declare/operation.ts";
import type { Decision, Permission, Question } from "../declare/policy.ts";
import type { Slice } from "../declare/slice.ts";
import type { DeclaredTables } from "../declare/table.ts";
import type { Action } from "./token-limits.ts";

/** A question about an operation or room. Without the slices, their rules would seem not to exist. */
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

/** Has the handler's writes to these tables recorded. A check reads them with the function that this returns. */
export type WatchRows = (tables: DeclaredTables) => () => Promise<RowChange[]>;

/** Runs before a command's handler, and returns checks for after it. One that throws a refusal undoes the command. */
export const changeGuards =
  contributionPoint<
    (
      permission: Permission,
      question: GuardedQuestion,
      command: Operation,
      watchRows: WatchRows,
    ) => Promise<(() => Promise<void>)[]>
  >();

type Named = readonly { readonly name: string }[];

/** What students can still use during closed-book work. `docs/teach/closed-book.md` is written from these. */
export interface StaysOpen {
  /** What it is, and why it stays open. For instructors. */
  readonly reason: string;
  /** Without this list, it's everything in the slice whose policy checks no course. */
  readonly only?: Named;
  readonly except?: Named;
  /** Narrows it by what the policy found. */
  when?(found: unknown, question: Question<unknown>): boolean;
  /** Narrows it by the work that closes the course. */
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
   * By default, it's for the browser that has the attempt, in the exam's course. Anything more must return nothing that a student
   * wrote, or it would carry answers into the room.
   */
  readonly alsoFor?: "other_sign_ins" | "other_sign_ins_and_courses";
  /** Closes it in Safe Exam Browser while no attempt is running. */
  readonly needsAttempt?: true;
}

/** What teaching assistants who are limited to their sections can use. */
export interface WithinSections {
  /** Why it shows nothing of other sections' students. What commands do to them is compared afterwards. */
  readonly reason: string;
  /** Without this, it's everything in the slice whose policy checks no course. */
  readonly only?: Named;
  /** Whose work it is, by what the policy found. It's refused unless one of them is in the assistant's sections. */
  students?(found: unknown, question: Question<unknown>): readonly string[] | Promise<readonly string[]>;
  /** Whether an instructor has given them this, such as a mixed team. It may then concern other students. `ownIds` are theirs. */
  isAssigned?(
    found: unknown,
    question: Question<unknown>,
    ownIds: ReadonlySet<string>,
  ): boolean | Promise<boolean>;
  /** For commands that create an activity, or change the one that their policy found. It must be only for the assistant's sections. */
  readonly changesActivity?: true;
}

/** The slice of an operation or room. */
export const sliceOf = ({ slices }: GuardedQuestion, name: string) =>
  slices.find((slice) => name.startsWith(`${slice.name}.`));

/** Sending a file is no operation, but could carry answers into an exam. A slice gives it a name that guards can list. */
export const uploadAction = contributionPoint<Action>();
