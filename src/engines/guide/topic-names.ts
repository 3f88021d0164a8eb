/** Names for topics that have no heading of their own, and whether a heading is a good name. */
import { plainInlineText } from "#shared/text/plain-text.ts";
import { isTerm } from "../text-analysis/defined-terms.ts";
import { capitalized } from "../text-analysis/statements.ts";
import { nameOf } from "./headings.ts";
import { keyTermsOf } from "./key-terms.ts";
import { type Branch, sizeOf } from "./sections.ts";
import { hasKey, termKey } from "./usage.ts";

const joinedCharactersMax = 55;

/** The words of a title that can name something, as keys. */
export function subjectWordsOf(title: string): Set<string> {
  return new Set(
    title
      .split(/[^\p{L}\p{M}\p{N}]+/u)
      .filter(isTerm)
      .map(termKey),
  );
}

const wordsIn = ({ sections }: Pick<Branch, "sections">) => sections.map(({ words }) => words).join("");

/** A heading such as "Do it yourself" is no term and shares no word with its text. It means nothing on its own. */
export function isAboutItsText(branch: Branch): boolean {
  const words = wordsIn(branch);
  return (
    isTerm(branch.name.replace(/^the /i, "")) ||
    [...subjectWordsOf(branch.name)].some((word) => hasKey(words, word))
  );
}

/** The titles that their text uses most, in reading order. */
export function nameFromHeadings(branches: readonly Branch[], countMax: number): string {
  const words = branches.map((branch) => ` ${termKey(branch.name)}${wordsIn(branch)}`).join("");
  const candidates = branches.filter(isAboutItsText).map((branch) => {
    // "Pattern 2" only counts what follows it.
    const name = capitalized(branch.name.split(": ").find((part) => !/^\S+ \d+$/.test(part)) ?? branch.name);
    const uses = words.split(` ${termKey(name)} `).length - 1;
    return { name, weight: Math.sqrt(sizeOf(branch)) * Math.min(uses, 5) * (isTerm(name) ? 2 : 1) };
  });
  const best = candidates.toSorted((one, other) => other.weight - one.weight).slice(0, countMax);
  const names = candidates.filter(
    (each) => each === best[0] || (best.includes(each) && best.every(({ name }) => isTerm(name))),
  );
  const name = [...new Set(names.map((each) => each.name))].join(", ");
  return name.length <= joinedCharactersMax ? name : (best[0]?.name ?? "");
}

/** The file's title if the text speaks of it, unlike "01learn obj". Otherwise its main headings or key terms, or nothing. */
export async function nameFromText({ sections }: Branch): Promise<string> {
  const passages = sections.flatMap((section) => section.passages);
  const words = wordsIn({ sections });
  const title = nameOf(passages[0]?.title ?? "");
  const subjects = [...subjectWordsOf(title)];
  if (!/[\d_]|\.\w/.test(title) && subjects.length > 0 && subjects.every((word) => hasKey(words, word)))
    return capitalized(title);
  const headings = nameFromHeadings(
    sections.map((section) => ({ name: section.name, sections: [section] })),
    2,
  );
  if (headings !== "") return headings;
  const terms = (await keyTermsOf(passages))
    .filter(({ isCertain }) => isCertain)
    .map(({ term }) => ({ name: plainInlineText(term), uses: words.split(termKey(term)).length }))
    .sort((one, other) => other.uses - one.uses);
  return capitalized(
    terms
      .slice(0, 2)
      .map(({ name }) => name)
      .join(", "),
  );
}
