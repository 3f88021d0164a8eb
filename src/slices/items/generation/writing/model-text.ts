/** Tidies what a chat model wrote, for questions in the bank and on slides. */
import { cleanLine, withoutHidden } from "#base/folding.ts";

/** Without characters that can't be seen or stored. */
export function visibleText(text: string): string {
  return withoutHidden(text.replaceAll(/[^\P{Cc}\n\t]|\p{Cs}/gu, "")).trim();
}

/** "B) " and "(B) ", or "B. " unless it starts a name like "B. subtilis". */
const label = /^(?:\(?([A-Da-d])\)|([A-D])[.:](?! \p{Ll})) /u;
const keyMark = /(?<=.) ?(?:[✓✔✅]\ufe0f?|[([]correct(?: answer)?[)\]])$/i;

/** Options without the letters and marks that would still show the key after shuffling. */
export function unmarkedOptions(written: readonly string[]): string[] {
  const options = written.map((option) =>
    cleanLine(visibleText(option))
      .replace(keyMark, "")
      .replace(/^\*\*([^*]+)\*\*$/, "$1"),
  );
  const letters = new Set(options.flatMap((option) => label.exec(option)?.slice(1).join("") ?? []));
  const bare = letters.size === options.length ? options.map((option) => option.replace(label, "")) : options;
  return bare.every((option) => option.endsWith("."))
    ? bare
    : bare.map((option) => option.replace(/(?<!\.)\.$/, ""));
}

/** An explanation, or nothing if it names an option by a letter. Shuffling would make that wrong. */
export function explanationWithoutLetters(text: string): string {
  return /\b(?:[Oo]ption|[Aa]nswer|[Cc]hoice)(?: is)?:? \(?[A-D]\b/.test(text) ? "" : visibleText(text);
}
