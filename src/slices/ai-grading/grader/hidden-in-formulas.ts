/** Finds sentences that a formula colors, shrinks or leaves out. */

/**
 * The TeX commands that can hide text. Every color counts, because each is pale on some background, and readers can choose a dark
 * theme.
 */
const hiding =
  /\\(?:[a-z]*color(?:box)?|[hv]?phantom|(?:math)?[lrc]lap|smash|tiny|raise(?:box)?|lower|toggle|mathchoice|label)(?![a-z])/;
/** In code, commands are only text. */
const codeOrHiding = new RegExp(`\`\`\`[\\s\\S]*?\`\`\`|\`[^\`\\n]*\`|(${hiding.source})`, "gi");
/** Commands, and the arguments that name a color or an environment. */
const notation = /\\(?:[a-z]*color(?:box)?|begin|end)\s*(?:\[\w{0,9}\]\s*)?\{[^{}]{0,40}\}|\\[a-z]+/gi;

/** Splits off everything from such a command to the end of its formula, where that has words. */
export function splitFormulas(text: string): { visible: string; hidden: string[] } {
  const hidden: string[] = [];
  let [visible, done, words] = ["", 0, 0];
  for (const { 1: command, index } of text.matchAll(codeOrHiding)) {
    if (command === undefined || index < done) continue;
    const part = text.slice(index, formulaEnd(text, index));
    const count = countWords(part.replaceAll(notation, " "));
    visible += text.slice(done, index) + (count === 0 ? part : "");
    done = index + part.length;
    if (count > 0) hidden.push(part);
    // A sentence can be spread over many formulas.
    words += count;
  }
  return words < hiddenWordsMin
    ? { visible: text, hidden: [] }
    : { visible: visible + text.slice(done), hidden };
}

/** Honest answers color a variable or give a link a title, but they don't hide sentences. */
export const hiddenWordsMin = 4;

/** Without spaces, it takes two characters for a word. Words that are run together count by their length. */
export function countWords(text: string): number {
  return (
    text.match(/[\p{sc=Han}\p{sc=Hiragana}\p{sc=Katakana}\p{sc=Hangul}]{2}|[\p{L}\p{M}]{3,12}/gu)?.length ?? 0
  );
}

/** Inside braces, a dollar sign starts a nested formula. */
function formulaEnd(text: string, start: number): number {
  let depth = 0;
  for (const { 0: sign, index } of text.slice(start).matchAll(/\\.|[{}$]/g)) {
    if (sign === "{") depth++;
    else if (sign === "}") depth = Math.max(0, depth - 1);
    else if (depth === 0 && ["$", "\\)", "\\]"].includes(sign)) return start + index;
  }
  return text.length;
}
