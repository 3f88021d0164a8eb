/** The rows of the tables: the tutor as it's shipped, and with one stage changed. */
import type { Asked } from "#slices/search/rank.ts";

export interface Variant extends Pick<Asked, "without"> {
  readonly name: string;
  readonly hasTypo?: boolean;
}

export const asShipped: Variant = { name: "words + vectors (default)" };

export const variants: readonly Variant[] = [
  asShipped,
  { name: "words only", without: ["meaning"] },
  { name: "vectors only", without: ["words"] },
  { name: "one typo", hasTypo: true },
  { name: "one typo, not corrected", hasTypo: true, without: ["typos"] },
];

/** The question as it's asked in a variant. A typo swaps, drops or doubles a letter of its longest word. */
export function typed(question: string, { hasTypo }: Variant): string {
  const [word] = (question.match(/\p{L}{4,}/gu) ?? []).toSorted((a, b) => b.length - a.length);
  if (!hasTypo || word === undefined) return question;
  const at = word.length >> 1;
  const [one, next] = [word.charAt(at), word.charAt(at + 1)];
  const slips = [next, one + one + next, ...(one === next ? [] : [next + one])];
  return question.replace(
    word,
    word.slice(0, at) + slips[question.length % slips.length] + word.slice(at + 2),
  );
}
