/** One student's form of an item: its parameters drawn from a seed, and filled into its texts. */
import { hash } from "node:crypto";
import type { ItemContent } from "./content.ts";
import { calculate, tidyNumber, type Values } from "./formula.ts";
import type { AcceptedText, ItemParameter } from "./parts.ts";
import { numberText } from "./whole-numbers.ts";

/** Has the key. Students only get what `show` makes of it. */
export type Variant = ItemContent & { readonly seed: number; readonly values: Values };

/** The variants that are previewed and checked. */
export const sampleSeeds = Array.from({ length: 20 }, (_, at) => at + 1);

/**
 * A pseudorandom number from 0 to below 1. It depends only on the seed and the name, so fixing a key doesn't change what a
 * student was asked.
 */
export function chanceOf(seed: number, name: string): number {
  return Number.parseInt(hash("sha256", `${seed}:${name}`).slice(0, 12), 16) / 2 ** 48;
}

/** The value of each parameter for a seed. */
export function valuesOf(parameters: readonly ItemParameter[], seed: number): Values {
  const drawn = new Map<string, number | bigint>();
  for (const { name, kind, min, max, step, values, formula } of parameters) {
    const among = (count: number) => Math.floor(chanceOf(seed, kind === "column" ? "" : name) * count);
    if (kind === "formula") drawn.set(name, calculate(formula, drawn).exact);
    else if (kind === "range") {
      const steps = among(Math.floor((max - min) / step + 1e-9) + 1);
      // Counted in steps, because -0.3 + 3 * 0.1 isn't quite 0.
      drawn.set(name, tidyNumber((tidyNumber(min / step) + steps) * step));
    } else drawn.set(name, values[among(values.length)] ?? Number.NaN);
  }
  return drawn;
}

/** Replaces each {{a}} and {{=a*b}}. Other braces are left alone, because code and TeX have them too. */
export function withMarkers(content: ItemContent, replace: (formula: string) => string): ItemContent {
  if (content.parameters.length === 0) return content;
  const fill = (marker: string, isFormula: string, inner: string) =>
    isFormula || content.parameters.some(({ name }) => name === inner.trim()) ? replace(inner) : marker;
  return mapTexts(content, (text) => text.replaceAll(/\{\{(=?)([^{}]{1,500})\}\}/g, fill)) as ItemContent;
}

/** A copy with each text changed. `JSON.parse` with a reviver does the same, but slows down the start of a quiz. */
function mapTexts(value: unknown, change: (text: string) => string): unknown {
  if (typeof value === "string") return change(value);
  if (typeof value !== "object" || value === null) return value;
  if (Array.isArray(value)) return value.map((each) => mapTexts(each, change));
  const copy: Record<string, unknown> = { ...value };
  for (const key of Object.keys(copy)) copy[key] = mapTexts(copy[key], change);
  return copy;
}

/** The same seed always gives the same variant. */
export function variantOf(content: ItemContent, seed: number): Variant {
  const values = valuesOf(content.parameters, seed);
  const numberFor = (formula: string) => numberText(calculate(formula, values).exact);
  const filled = { ...withMarkers(content, numberFor), seed, values };
  if (content.type !== "math" && content.type !== "steps") return filled;
  // In a mathematical key, a value keeps its braces. As plain text, -3 would turn {{a}}^2 into -9, and 2{{a}} into -1.
  const marked = withMarkers(content, (formula) => `{{${numberFor(formula)}}}`);
  const keys = (plain: readonly AcceptedText[], from: readonly AcceptedText[] = []) =>
    plain.map((answer, at) => ({ ...answer, text: from[at]?.text ?? answer.text }));
  const gaps = filled.gaps.map((gap, at) =>
    gap.kind === "math" ? { ...gap, answers: keys(gap.answers, marked.gaps[at]?.answers) } : gap,
  );
  return { ...filled, answers: keys(filled.answers, marked.answers), gaps };
}
