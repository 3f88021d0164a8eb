/** Errors on the command line: a sentence, what to do, and an exit status. */

import { type Failure, failureTable, type Problem } from "#kernel/declare/errors.ts";
import { isFinalRefusal } from "#shared/final-refusal.ts";

/** sysexits.h: wrong usage of the command line. */
export const usageExit = 64;
/** sysexits.h: one of the user's files can't be read or written. */
export const fileExit = 74;

/** Ends the program. Everything in it can be shown. */
export class CliFailure extends Error {
  override readonly name = "CliFailure";
  readonly exitStatus: number;
  /** What to do, or null. */
  readonly remedy: string | null;
  readonly problems: readonly Problem[];
  /** For programs that use `--json`: the error code. */
  readonly code: string;
  /** False if the same command may succeed later, or may have been carried out although no response arrived. */
  readonly isFinal: boolean;

  constructor(
    message: string,
    details: {
      readonly exitStatus: number;
      readonly code?: string;
      readonly isFinal?: boolean;
      readonly remedy?: string | null;
      readonly problems?: readonly Problem[];
    },
  ) {
    super(message);
    this.exitStatus = details.exitStatus;
    this.code = details.code ?? "usage";
    this.isFinal = details.isFinal ?? true;
    this.remedy = details.remedy ?? null;
    this.problems = details.problems ?? [];
  }
}

export function usage(message: string, remedy: string | null = null): CliFailure {
  return new CliFailure(message, { exitStatus: usageExit, remedy });
}

/** The kind of failure for an HTTP status. */
export function kindOfStatus(status: number): Failure["kind"] {
  const found = Object.entries(failureTable).find(([, row]) => row.http === status);
  return found === undefined
    ? status >= 500
      ? "bug"
      : "failed_precondition"
    : (found[0] as Failure["kind"]);
}

export function failureOf(
  kind: Failure["kind"],
  said: {
    readonly code: string;
    readonly message: string;
    readonly isFinal?: boolean;
    readonly problems?: readonly Problem[];
    readonly remedy?: string | null;
  },
): CliFailure {
  const { code, message, problems, remedy } = said;
  return new CliFailure(message, {
    exitStatus: failureTable[kind].exit,
    code,
    isFinal: said.isFinal ?? isFinalRefusal({ status: failureTable[kind].http, code }),
    problems: problems ?? [],
    remedy: remedy ?? remedies[kind] ?? null,
  });
}

const remedies: { readonly [kind in Failure["kind"]]?: string } = {
  unauthenticated: "Sign in with: lyceum sign-in",
  rate_limited: "Wait a moment, then try again.",
  unavailable: "Try again in a moment.",
};
