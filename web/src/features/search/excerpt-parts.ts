/** Finds the formulas in an excerpt, whose segments only know where the found words are. */
import { formulaPattern } from "../../../../src/shared/text/plain-text.ts";
import type { SearchPlace } from "../../client/contract.ts";

type Segment = SearchPlace["excerpt"][number];

export interface ExcerptPart extends Segment {
  /** If true, the part's text is TeX, without the dollar signs. */
  readonly isFormula?: boolean;
}

/** Each formula becomes one part. It's a hit if one of the found words is in it. */
export function withFormulas(excerpt: readonly Segment[]): ExcerptPart[] {
  const whole = excerpt.map(({ text }) => text).join("");
  function between(from: number, to: number): Segment[] {
    let end = 0;
    return excerpt.flatMap(({ text, isHit }) => {
      const start = end;
      end += text.length;
      const inside = whole.slice(Math.max(start, from), Math.min(end, to));
      return inside === "" ? [] : { text: inside, isHit };
    });
  }
  const parts: ExcerptPart[] = [];
  let at = 0;
  for (const { 0: formula, index } of whole.matchAll(new RegExp(formulaPattern, "g"))) {
    parts.push(...between(at, index));
    at = index + formula.length;
    const isHit = between(index, at).some((segment) => segment.isHit);
    parts.push({ text: formula.replaceAll("$", ""), isHit, isFormula: true });
  }
  return [...parts, ...between(at, whole.length)];
}
