/** Whether a title is a sure name for a topic, and the name of a topic that has none. */
import { isSlide } from "#shared/place-address.ts";
import { isTerm } from "../text-analysis/defined-terms.ts";
import { capitalized } from "../text-analysis/statements.ts";
import { nameOf } from "./headings.ts";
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
const isUsedIn = (words: string, title: string) =>
  [...subjectWordsOf(title)].some((word) => hasKey(words, word));

/** "Pattern 2" says which one of several it is, but not what it's about. */
const isCounting = (name: string) => /^\S+ \d+$/.test(name);

/**
 * A heading such as "Do it yourself" is no term and shares no word with its text. On a slide, a logo or a joke can look
 * like a term, so there the text has to speak of it.
 */
export function isAboutItsText(branch: Branch): boolean {
  if (isCounting(branch.name)) return false;
  const isHeading = !branch.sections.some(({ place }) => isSlide(place));
  return (isHeading && isTerm(branch.name.replace(/^the /i, ""))) || isUsedIn(wordsIn(branch), branch.name);
}

/** The titles that their text uses most, in reading order. */
export function nameFromHeadings(branches: readonly Branch[], countMax: number): string {
  const words = branches.map((branch) => ` ${termKey(branch.name)}${wordsIn(branch)}`).join("");
  const candidates = branches.filter(isAboutItsText).map((branch) => {
    // "Pattern 2" only counts what follows it.
    const name = capitalized(branch.name.split(": ").find((part) => !isCounting(part)) ?? branch.name);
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

/** "L07-slides-Sockets" gives "Sockets": the name from the first word that the text uses. Empty if it uses none, as for "scan0042". */
export function nameFromFile(title: string, branch: Pick<Branch, "sections">): string {
  const words = wordsIn(branch) + branch.sections.map(({ name }) => ` ${termKey(name)}`).join("");
  const parts = nameOf(title).split(title.includes(" ") ? / +/ : /[_-]+/);
  const start = parts.findIndex((part) => !/\d/.test(part) && isUsedIn(words, part));
  if (start < 0) return "";
  // A name with spaces was written for people, so it stays whole.
  return capitalized(parts.slice(title.includes(" ") ? 0 : start).join(" "));
}
