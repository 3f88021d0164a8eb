/** Whether a program's output, or a function's value, is the expected one. */

import { areAllClose, isSameLine, number, wholeNumber } from "#shared/close-numbers.ts";

/** Spaces at the ends of lines and empty lines at the end don't count. */
export const linesOf = (text: string) =>
  text
    .trimEnd()
    .split("\n")
    .map((line) => line.trimEnd());

/** The index of the first line that differs, or -1. */
export function firstDifference(
  expected: readonly string[],
  actual: readonly string[],
  tolerance: number,
): number {
  const isSame = (line: string, other: string | undefined) =>
    other !== undefined && isSameLine(line, other, tolerance);
  const at = expected.findIndex((line, index) => !isSame(line, actual[index]));
  return at === -1 && actual.length > expected.length ? expected.length : at;
}

const token = new RegExp(String.raw`"(?:\\.|[^"\\])*"?|'(?:\\.|[^'\\])*'?|${number}|\w+|\S`, "gs");
const isQuoted = (text: string) => /^(["']).*\1$/s.test(text);
const unquoted = (text: string) => text.slice(1, -1).replaceAll(/\\(["'])/g, "$1");
/** Deeper values keep their order, so that a hostile one can't take long. */
const depthMax = 20;

/** A value's parts, without spaces and the kind of quotes. What is in braces, such as a set or a dictionary, is sorted. */
function tokensOf(value: string): string[] {
  const tokens = (value.match(token) ?? []).map((each) => (isQuoted(each) ? `"${unquoted(each)}` : each));
  let at = 0;
  function group(opening: string, depth: number): string[] {
    const items: string[][] = [[]];
    for (let each = tokens[at++]; each !== undefined; each = tokens[at++]) {
      if (depth > 0 && ")]}".includes(each)) break;
      const parts = depth < depthMax && "([{".includes(each) ? group(each, depth + 1) : [each];
      if (each === ",") items.push([]);
      else for (const part of parts) items.at(-1)?.push(part);
    }
    const keyed = items.map((item) => ({ item, key: item.join(" ") }));
    if (opening === "{") keyed.sort((one, other) => (one.key < other.key ? -1 : 1));
    return [opening, ...keyed.flatMap(({ item }) => [...item, ","]), ")"];
  }
  return group("", 0);
}

/** What the five languages write for values that aren't texts. */
const otherValue = /^([[({].*|true|false|none|null|undefined|\w*(Error|Exception))$/is;

/** A text can be expected without its quotes, unless it would then pass for another kind of value. */
export function isSameValue(expected: string, actual: string, tolerance: number): boolean {
  const [wanted, got] = [expected.trim(), actual.trim()];
  if (
    isQuoted(got) &&
    !wholeNumber.test(wanted) &&
    !otherValue.test(wanted) &&
    [unquoted(got), unquoted(got).replaceAll("\\n", "\n")].includes(wanted)
  )
    return true;
  return areAllClose(tokensOf(wanted), tokensOf(got), tolerance);
}
