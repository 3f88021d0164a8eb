/** The deductions in a proposal. A model only picks from the graders' list, and code takes off the points. */
import { z } from "zod";
import { tagged } from "#engines/language-models/untrusted.ts";
import type { CriterionReason } from "../schema.ts";
import { checkedQuotes, evidenceMax } from "./quotes.ts";
import { plainReason } from "./request.ts";
import type { Deduction, Grade } from "./task.ts";

/** A deduction that one run has chosen. */
export interface Picked {
  readonly deduction: Deduction;
  readonly evidence: string[];
  readonly reason: string;
}

const keyOf = (at: number) => `d${at + 1}`;

/** The list as a part of a prompt. */
export function listPart(
  deductions: readonly Deduction[],
  inOrder: (lines: readonly string[]) => readonly string[],
): string {
  const lines = deductions.map(({ title, points }, at) => `${keyOf(at)}: ${title} (-${points} points)`);
  return tagged("mistakes", inOrder(lines).join("\n"));
}

/** What a reply has for a task with deductions. */
export function deductionFields(deductions: readonly Deduction[]) {
  const quotes = z.array(z.string()).max(evidenceMax);
  const key = z.enum(deductions.map((_, at) => keyOf(at)));
  return {
    rightParts: quotes,
    deductions: z
      .array(z.object({ evidence: quotes, reason: z.string().min(1), key }))
      .max(deductions.length),
    hasOtherMistake: z.boolean(),
  };
}

export type DeductionReply = z.output<z.ZodObject<ReturnType<typeof deductionFields>>>;

/** What a run has picked, each once and in the order of the list. Quotations that aren't in `text` are dropped. */
export function pickedIn(reply: DeductionReply, deductions: readonly Deduction[], text: string): Picked[] {
  return deductions.flatMap((deduction, at) => {
    const said = reply.deductions.find(({ key }) => key === keyOf(at));
    if (said === undefined) return [];
    return { deduction, evidence: checkedQuotes(said.evidence, text), reason: plainReason(said.reason) };
  });
}

/** The grade after these deductions. It stops at 0. */
export function deducted(start: Grade, picked: readonly Picked[]): Grade {
  if (picked.length === 0) return start;
  const left = picked.reduce((sum, { deduction }) => sum - deduction.points, start.points);
  return {
    points: Math.max(0, Math.round(100 * left) / 100),
    levels: start.levels,
    details: {
      startPoints: start.points,
      deductionIds: picked.map(({ deduction }) => deduction.deductionId),
    },
  };
}

/** The deductions that most runs have picked, and their reasons. */
export function majorityOf(runs: readonly (readonly Picked[])[]): {
  picked: Picked[];
  reasons: CriterionReason[];
} {
  const chosen = [...Map.groupBy(runs.flat(), ({ deduction }) => deduction).values()].flatMap((same) =>
    same[0] !== undefined && 2 * same.length > runs.length ? { ...same[0], votes: same.length } : [],
  );
  return {
    picked: chosen,
    reasons: chosen.map(({ deduction, ...said }) => ({
      ...said,
      criterionId: deduction.deductionId,
      levelId: "",
    })),
  };
}
