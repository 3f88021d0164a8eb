/**
 * How a slice takes part in "Test this model". A trial tries the model on a few fixed cases. The feature then
 * asks `can(ability)` of `modelsFor`, and only uses a model that has passed.
 */

import type { Embedder } from "#engines/embedder/port.ts";
import { type ChatModel, ModelFailure } from "#engines/language-models/port.ts";
import { type Contribution, type Contributors, contributionPoint } from "#kernel/contributions/point.ts";

export interface TrialContext {
  readonly chat: ChatModel;
  /** The node's embedding model, which may be turned off. */
  readonly embedder: Embedder;
  readonly signal: AbortSignal;
}

export interface Trial<Case = unknown> {
  /** Unique in the school, and stored: `explain`. */
  readonly ability: string;
  /** What admins read, verb first: "Explain answers". */
  readonly title: string;
  /** From 1. Raise it when the prompts or cases change, and schools test their model again automatically. */
  readonly version: number;
  /** Abilities that are tried earlier. Unless the model passed them all, this trial is skipped. */
  readonly needs?: readonly string[];
  /** Each can take half a minute on a processor. Put the hardest first, so that a weak model fails early. */
  readonly cases: readonly Case[];
  /** With more mistakes, the model fails. */
  readonly mistakesMax: number;
  /** Null if the model did well. Otherwise one plain sentence on what went wrong. A `ModelFailure` is a mistake too. */
  check(each: Case, context: TrialContext): Promise<string | null>;
}

export interface TrialResult {
  readonly passed: boolean;
  /** Fewer than all cases if the outcome was certain early. */
  readonly tried: number;
  readonly mistakes: readonly string[];
}

/** The tests that a chat model takes. Add one with `modelTrial`. */
export const modelTrials = contributionPoint<Trial>();

/** Declares a trial, for a slice's `contributes`. */
export function modelTrial<Case>(trial: Trial<Case>): Contribution & { readonly trial: Trial<Case> } {
  return { ...modelTrials(trial), trial };
}

/** All trials, each after those that it needs. */
export function allTrials(slices: Contributors): Trial[] {
  const all = modelTrials.of(slices);
  const withNeeded = (trial: Trial): Trial[] => [
    ...all.filter(({ ability }) => trial.needs?.includes(ability)).flatMap(withNeeded),
    trial,
  ];
  return [...new Set(all.flatMap(withNeeded))];
}

/** Tries the cases until the outcome is certain, so a good model skips `mistakesMax` of them. It needs no school. */
export async function runTrial<Case>(trial: Trial<Case>, context: TrialContext): Promise<TrialResult> {
  const mistakes: string[] = [];
  let tried = 0;
  for (const each of trial.cases) {
    const mistake = await trial.check(each, context).catch(failureAsMistake);
    tried++;
    if (mistake !== null) mistakes.push(mistake);
    const canStillFail = mistakes.length + trial.cases.length - tried > trial.mistakesMax;
    if (mistakes.length > trial.mistakesMax || !canStillFail) break;
  }
  return { passed: mistakes.length <= trial.mistakesMax, tried, mistakes };
}

function failureAsMistake(error: unknown): string {
  if (error instanceof ModelFailure) return error.message;
  throw error;
}
