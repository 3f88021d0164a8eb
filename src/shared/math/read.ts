/**
 * Reads typed mathematics, in plain text or TeX. The browser and the server both call this with the same arguments, so
 * what the preview shows is what is graded. Like STACK, it never guesses at what it doesn't understand.
 */

import type { Names } from "./names.ts";
import { plainSpelling } from "./spelling.ts";
import { type Parsed, parse } from "./statements.ts";
import { isA, operandsOf, type Tree, variablesOf } from "./tree.ts";
import { Unclear, type UnclearKind } from "./unclear.ts";

/** Answers have at most 500 characters. Random values can make a key longer. */
const lengthMax = 1_000;
const suggestionsMax = 3;

export interface ReadingContext extends Names {
  /** The writer's language, such as `de`. It decides what `2,5` and `1.250` mean. Keys have none. */
  readonly language?: string | undefined;
}

/** `suggestions` are whole texts for "Did you mean …?". A reading that succeeded can have them too. */
export type Reading = { readonly suggestions: readonly string[] } & (
  | { readonly tree: Tree; readonly unclear: null }
  | { readonly tree: null; readonly unclear: { readonly kind: UnclearKind; readonly about: string } }
);

const commaInNumber = /(?<=\d),(?=\d)/g;
/** Brackets in which a comma must separate two numbers, because no one writes a decimal number like this: [1,2]*3, x/{1,2} or |(3,4)|. */
const pairAsOperand =
  /(?:^|[-+*/[] ?)\[-?\d{1,9},\d{1,9}\]|[-+*/] ?\{-?\d{1,9},\d{1,9}\}|[(|]\(-?\d{1,9},\d{1,9}\)[)|]|\(-?\d{1,9},\d{1,9}\) ?[-+] ?\(-?\d{1,9},\d{1,9}\)(?!\^)/;
const commaGroups = /(?<![\d.]|\d,)[1-9]\d{0,2}(?:,\d{3}){1,9}(?!,?\d)/g;
const pointGroups = /(?<![\d.^]|\d,)[1-9]\d{0,2}(?:\.\d{3}){1,9}(?!\.?\d|\)?\^|e[-+\d]| ?[*x×·] ?10\^)/gi;

/** Whether people write a half as 0,5 in this language. The tag must be well formed (BCP 47). */
export const hasDecimalComma = (language: string): boolean => (0.5).toLocaleString(language).includes(",");

/** The text with each meaning that its commas and points can have, the likeliest first. */
function punctuations(text: string, language: string | undefined): { all: string[]; list: string } {
  const decimal = text.replaceAll(commaInNumber, ".");
  const list = text.replaceAll(commaInNumber, ", ");
  if (pairAsOperand.test(text)) return { all: [list], list };
  const grouped = (groups: RegExp) => {
    const plain = text.replaceAll(groups, (number) => number.replaceAll(/\D/g, ""));
    return plain === text ? [] : [plain.replaceAll(commaInNumber, ".")];
  };
  const usesComma = language !== undefined && hasDecimalComma(language);
  const isListLikelier =
    /\d\.\d|\d,-|\/[1-9]\d{0,8},\d|\d,\d{1,9}\/\d/.test(text) ||
    (!usesComma && !/, | or /.test(text) && (language !== undefined || /^[[{]/.test(text)));
  const both = isListLikelier ? [list, decimal] : [decimal, list];
  const all = usesComma
    ? [...grouped(pointGroups), ...both, ...grouped(commaGroups)]
    : [...grouped(commaGroups), ...both];
  return { all: [...new Set(all)], list };
}

/** As a list, `0,5x` would be the two answers 0 and 5x. */
function isOddList(tree: Tree): boolean {
  const values = operandsOf(tree).map((each) => (isA(each, "Equal") ? (operandsOf(each).at(-1) ?? 0) : each));
  return isA(tree, "Sequence") && variablesOf(...values).length > 0;
}

function attempt<Result>(read: () => Result): Result | Unclear {
  try {
    return read();
  } catch (error) {
    if (error instanceof Unclear) return error;
    throw error;
  }
}

function likeliest(typed: string, context: ReadingContext): Parsed {
  if (typed.length > lengthMax) throw new Unclear("too_long");
  const { all, list } = punctuations(plainSpelling(typed), context.language);
  const results = all.map((text) => ({ text, parsed: attempt(() => parse(text, context)) }));
  const readable = results.flatMap(({ text, parsed }) =>
    parsed instanceof Unclear ? [] : [{ ...parsed, text }],
  );
  const likely = readable.filter(
    ({ text, tree, hasIdleBrackets }) => !(text === list ? isOddList(tree) : hasIdleBrackets),
  );
  const [first, ...others] = likely.length > 0 ? likely : readable;
  if (first === undefined) throw (results.find(({ text }) => text !== list) ?? results[0])?.parsed;
  return { ...first, suggestions: [...others.map(({ text }) => text), ...first.suggestions] };
}

/** Never throws for any text. */
export function readMath(typed: string, context: ReadingContext): Reading {
  const result = attempt(() => likeliest(typed, context));
  const usesComma = context.language !== undefined && hasDecimalComma(context.language);
  const suggestions = [...new Set(result.suggestions)]
    .slice(0, 2 * suggestionsMax)
    // Points in suggestions are decimal points. A fourth decimal keeps them from being read as thousands separators.
    .map((text) => (usesComma ? text.replaceAll(pointGroups, "$&0") : text))
    .filter((text) => {
      const next = attempt(() => likeliest(text, context));
      // A suggestion may still be unclear if it has suggestions of its own, because a text can take several "Did you mean" steps to fix.
      return !(next instanceof Unclear) || (result instanceof Unclear && next.suggestions.length > 0);
    })
    .slice(0, suggestionsMax);
  return result instanceof Unclear
    ? { tree: null, unclear: { kind: result.kind, about: result.about }, suggestions }
    : { tree: result.tree, unclear: null, suggestions };
}
