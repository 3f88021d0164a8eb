/** What people consent to. The slice that uses data for a purpose declares it, and asks `decide.ts` before each use. */
import type { Database } from "#engines/store/port.ts";
import { contributionPoint } from "#kernel/contributions/point.ts";
import type { Step } from "#kernel/declare/step.ts";
import type { PurposeName } from "../schema.ts";

/** A step of any slice. */
export type AnyStep = Omit<Step<never>, "tx"> & { readonly tx: Database };

export interface ConsentChange {
  readonly personId: string;
  readonly isGiven: boolean;
  /** Since when the opposite had applied, in milliseconds UTC. 0 if no one had chosen it. */
  readonly previousSince: number;
}

export interface Purpose {
  readonly name: PurposeName;
  /**
   * `opt_out`: allowed until someone refuses, unless the school asks first. `ask_first`: asked first, unless the school allows
   * it by default. `opt_in`: always asked first.
   */
  readonly mode: "opt_out" | "ask_first" | "opt_in";
  /** Stops what is under way. Runs in the transaction that changes a person's consent. */
  onChange?(step: AnyStep, change: ConsentChange): Promise<void>;
}

/** Puts a purpose on the privacy page: `contributes: [consentPurpose(research)]`. */
export const consentPurpose = contributionPoint<Purpose>();

/** Whether a person's name and email address are listed for classmates, tools and outsiders (34 CFR 99.37). */
export const directory: Purpose = { name: "directory", mode: "opt_out" };
