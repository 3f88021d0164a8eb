/** Code that is printed in the font of the prose. Its lines and their indentation carry meaning all the same. */
import type { Line } from "./layout.ts";

const linesMin = 3;
/** An assignment, a call, a brace, or the end of a statement. */
const codeSign = /[={}]|\w[([]|[;:]$/;

/** As in C and its relatives, or in Python. */
const blockStart = /.\{$|^(?:def|class|if|for|while|with|try)\b.*:$/;

/** The same lines, with such code marked as monospace. */
export function withCodeMarked(lines: readonly Line[]): Line[] {
  const runs: Line[][] = [];
  for (const [at, line] of lines.entries()) {
    const above = lines[at - 1] ?? line;
    const step = (line.baseline - above.baseline) / line.size;
    const run = runs.at(-1);
    const [first = line] = run ?? [];
    const isIntroduction = first.text.endsWith(":") && !blockStart.test(first.text);
    const isOpen = codeSign.test(first.text) && couldBeCode(first) && !isIntroduction;
    const belongs = couldBeCode(line) && (codeSign.test(line.text) || line.left > first.left + line.size / 2);
    const isAlike = Math.abs(line.size - above.size) < 0.15 * line.size && step > 0 && step < 3;
    if (run && isOpen && belongs && isAlike) run.push(line);
    else runs.push([line]);
  }
  return runs.flatMap((run) => (isCode(run) ? run.map((line) => ({ ...line, isMonospace: true })) : run));
}

/** Sentences, list items, formulas and tables can't. */
function couldBeCode({ text, cells, picture }: Line): boolean {
  const statement = text.replace(/(?:#|\/\/).*|"[^"]*"/g, "");
  const words = statement.split(" ").filter((word) => /^\p{L}{2,},?$/u.test(word));
  const isSentence = words.length > 5 || /\p{L}{2}[.?]$|^\p{Lu}.*:$/u.test(statement);
  const isItem = /^(?:\w{1,2}[.)]|[^\w}]) /.test(statement);
  const isFormula = /[\p{sc=Greek}\p{No}\u2200-\u22ff]/u.test(statement);
  return !isSentence && !isItem && !isFormula && !cells && !picture;
}

function isCode(run: readonly Line[]): boolean {
  const hasBlock = run.some(
    ({ text, left, size, isMonospace }, at) =>
      !isMonospace && blockStart.test(text) && (run[at + 1]?.left ?? 0) > left + size / 3,
  );
  const withSigns = run.filter(({ text }) => codeSign.test(text));
  return run.length >= linesMin && hasBlock && withSigns.length > 0.6 * run.length;
}
