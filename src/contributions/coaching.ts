/** Lets the tutor coach a student on a practice problem. The solution stays in the slice that owns it. */
import type { ChatImage, ChatModel } from "#engines/language-models/port.ts";
import type { Database } from "#engines/store/port.ts";
import { contributionPoint } from "#kernel/contributions/point.ts";
import type { Services } from "#kernel/declare/services.ts";
import type { Step } from "#kernel/declare/step.ts";
import type { Asking } from "./subject.ts";

/** A student's steps, and the model that reads them. */
export interface WorkToCheck extends Pick<Services, "blobs"> {
  readonly chat: ChatModel;
  readonly work: string;
  readonly photo: ChatImage | undefined;
  /** Oldest first. */
  readonly earlier: readonly Readonly<Record<"work" | "reply", string>>[];
  readonly signal: AbortSignal;
}

/** What a check has found. The texts are from a model that has read the solution, and are empty unless the check counts as help. */
export interface CheckedWork {
  readonly verdict: "wrong" | "incomplete" | "right" | "no_attempt";
  /** The first wrong step. */
  readonly step: string;
  readonly reply: string;
}

/** Whether a check counts as help, so that a right answer earns less. */
export const isHelp = ({ verdict }: CheckedWork) => verdict === "wrong" || verdict === "incomplete";

/** A part of a problem that has a solution. */
export interface CoachedPart {
  readonly partId: number;
  /** Empty if the problem has no parts. */
  readonly label: string;
  readonly text: string;
  readonly isFinished: boolean;
  /** Has a model compare the work with the solution. Throws `ModelFailure`. */
  check(work: WorkToCheck): Promise<CheckedWork>;
}

type ProblemAddress = Readonly<Record<"courseId" | "problemId", string>>;

/** What the tutor needs while a problem is open. */
export const problemCoaching = contributionPoint<{
  /** The trial that a model must have passed for `check`. */
  readonly ability: string;
  /** Refuses unless the actor can work on the problem now. */
  partsOf(asking: Asking, problem: ProblemAddress): Promise<readonly CoachedPart[]>;
  /** Has a model compare work on any other task with its solution. Throws `ModelFailure`. */
  check(
    task: Readonly<Record<"text" | "solutionText", string>>,
    work: Omit<WorkToCheck, "blobs">,
  ): Promise<CheckedWork>;
  /** Records that a student got help with a part. */
  noteHelp(
    step: Omit<Step<never>, "tx"> & { readonly tx: Database },
    help: ProblemAddress & { readonly personId: string; readonly partId: number },
  ): Promise<void>;
}>();
