/** How a text uses its words. It replaces a dictionary, which wouldn't know the terms of a subject. */
import { plainInlineText } from "#shared/text/plain-text.ts";

export type Vocabulary = ReturnType<typeof vocabularyOf>;

const placesMax = 50;
const otherName =
  /^s?,? ?(?:\(|or |(?:is |are )?(?:also|sometimes|often) )(?:or |also |called |known as |referred to as |simply |the |an? )*/;
const kindOf =
  /^(?:s?(?: \([^()]*\))?,? (?:is an?|are|such as|includes?|acts? as)|[^\n]{0,80}?\b(?:also|sometimes) (?:called|known as))((?: [^\s]+){1,5})/;

/** Looks words up in these sentences. */
export function vocabularyOf(sentences: readonly string[]) {
  const exact = sentences.join("\n");
  const lower = exact.toLowerCase();

  function endsOf(phrase: string, text: string): number[] {
    const ends: number[] = [];
    for (let at = text.indexOf(phrase); at >= 0 && ends.length < placesMax; at = text.indexOf(phrase, at + 1))
      ends.push(at + phrase.length);
    return ends;
  }
  const bare = (phrase: string) => plainInlineText(phrase).toLowerCase();
  const count = (phrase: string, match?: "exact") =>
    (match ? endsOf(phrase, exact) : endsOf(bare(phrase), lower)).length;
  /** What follows a phrase each time, in lower case. */
  const after = (phrase: string) => endsOf(bare(phrase), lower).map((end) => lower.slice(end, end + 120));
  const isFollowedBy = (one: string, other: string) =>
    after(one).some(
      (rest) =>
        !rest.startsWith(" or ") &&
        otherName.test(rest) &&
        rest.replace(otherName, "").startsWith(bare(other)),
    );

  return {
    /** Our own words, articles and plurals only fit an English text. */
    isEnglish: (lower.match(/\b(?:the|of|is|that)\b/g)?.length ?? 0) > lower.length / 200,
    /** Whether the text gives them as two names for one thing. */
    areAliases: (one: string, other: string) => isFollowedBy(one, other) || isFollowedBy(other, one),
    /** Whether a sentence says that `one` is an `other`, is also called that, or includes it. */
    isKindOf: (one: string, other: string) =>
      after(one).some((rest) => kindOf.exec(rest)?.[1]?.includes(bare(other).replace(/s$/, ""))),
    /** As the text has it ("a unit", "an hour", none in "Recursion is"), or else by the first letter. */
    articleOf(phrase: string): "a" | "an" | "" {
      const uses = (article: string) =>
        [" ", "\n"]
          .flatMap((space) => endsOf(`${space}${article} ${bare(phrase)}`, lower))
          .filter((end) => !/\p{L}/u.test(lower.charAt(end))).length;
      const opensSentence = `\n${lower}`.includes(`\n${bare(phrase)} `);
      if (opensSentence && uses("a") + uses("an") === 0) return "";
      return (uses("an") - uses("a") || Number(/^[aeiou]/.test(bare(phrase)))) > 0 ? "an" : "a";
    },
    /** A phrase with its capital only if it's a name. */
    inSentence(phrase: string): string {
      const small = phrase.charAt(0).toLowerCase() + phrase.slice(1);
      // "RecursionError" doesn't make "Recursion" a name.
      const asWord = endsOf(` ${phrase}`, exact).filter((end) => !/\p{Lu}/u.test(exact.charAt(end)));
      const asName = Number(/.\p{Lu}|['’]s /u.test(phrase)) + asWord.length;
      return asName > count(small, "exact") ? phrase : small;
    },
    /** The term in the same number as `like`, so that grammar gives nothing away. Null if the text has no such form. */
    inNumberOf(term: string, like: string): string | null {
      if (isPlural(term) === isPlural(like)) return term;
      if (term.includes(" of ")) return null;
      const form = isPlural(term)
        ? term.replace(/ies$/, "y").replace(/(?<=ss|x|ch)es$|s$/, "")
        : `${term.replace(/(?<![aeiou])y$/, "ie").replace(/(?<=s|x|ch)$/, "e")}s`;
      const isCountable = /[^saim]$/.test(term) && count(`\na ${term} `) + count(`\nan ${term} `) > 0;
      return form !== term && (isCountable || after(form).some((rest) => /^\P{L}/u.test(rest))) ? form : null;
    },
  };

  function isPlural(term: string): boolean {
    const [head = ""] = term.split(" of ");
    if (/[ai]$/.test(head))
      return count(`${term} are `) + Number(/(?:i|lla|mata|[lr]ia)$/.test(head)) > count(`${term} is `);
    return /(?<![sui]|ia|ic)s$/.test(head);
  }
}
