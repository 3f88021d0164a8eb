/** Splits plain text into numbers, names and signs. Decimal commas have become points by now. */
import { type Name, type Names, nameAt, namesNear, variableName, variablesLike } from "./names.ts";
import { Unclear } from "./unclear.ts";
import { functions, letterWords, signs, words } from "./vocabulary.ts";

export interface Token {
  /** A `value` is a random number of the question, written `{{-3}}`. It never joins the digits or signs next to it. */
  readonly kind: Name["kind"] | "number" | "value" | "sign";
  readonly value: string;
  /** Where it is in the text. */
  readonly from: number;
  readonly to: number;
}

/** The text before and after the place that is being read. */
interface Place extends Names {
  readonly before: string;
  readonly rest: string;
}

type Found = Pick<Token, "kind" | "value"> & { readonly length: number };

const ownSigns = "+-*/^!%°±∓=≠<>≤≥()[]{}|,;∨∧∪∩∖∈";
const constantSigns: Readonly<Record<string, string>> = {
  "∞": "PositiveInfinity",
  ℝ: "RealNumbers",
  "∅": "Set",
};
const spellings = [...signs.keys()].sort((a, b) => b.length - a.length);
const sign = (value: string, length: number): Found => ({ kind: "sign", value, length });
const startsWithLetter = (text: string) => /^(?![ℝØøˆ])\p{L}/u.test(text);

/** The random values in a key, once they are filled in: `{{-3}}`. */
export const drawnValues = /\{\{(-?\d[\d.e+-]{0,499})\}\}/g;
const drawnAtStart = new RegExp(String.raw`^${drawnValues.source}(e[+-]?\d{1,3})?`, "i");

function numberAt({ rest }: Place): Found | null {
  const drawn = drawnAtStart.exec(rest);
  if (drawn !== null) return { kind: "value", value: drawn.slice(1).join(""), length: drawn[0].length };
  const [typed] =
    /^(?:(?:[1-9]\d{0,2}(?:[ ']\d{3}(?![\d/^]))+|\d+)(?:\.\d+)?|\.\d+)(?:e[+-]?\d+)?/i.exec(rest) ?? [];
  return typed === undefined
    ? null
    : { kind: "number", value: typed.replaceAll(/[ ']/g, ""), length: typed.length };
}

function signAt({ rest, before }: Place): Found {
  // After a term, as in x+-3, this could also add a negative number. The parser offers that reading.
  if (/^\+-(?!-)/.test(rest)) return sign("±", 2);
  const typed =
    spellings.find((each) => rest.startsWith(each)) ?? String.fromCodePoint(rest.codePointAt(0) ?? 0);
  // After a number, as in 5!=120, this is a factorial and an equals sign, not "not equal".
  if (typed === "!=" && /^\d+$/.test(before)) return sign("!", 1);
  const value = signs.get(typed) ?? typed;
  const constant = constantSigns[value];
  if (constant !== undefined) return { kind: "constant", value: constant, length: 1 };
  if (!ownSigns.includes(value)) throw new Unclear("unknown_sign", typed);
  return sign(value, typed.length);
}

/** Letters that stand for a sign: "or", the Spanish "y", the U between intervals, and the x in 3x10^8. */
function wordAt({ before, rest, variables, isKey }: Place): Found | null {
  if (/\d ?$/.test(before) && /^x ?10 ?\^ ?[({]?[-+]?\d/i.test(rest)) return sign("*", 1);
  const word = /^\p{L}{1,20}/u.exec(rest)?.[0] ?? "";
  const after = rest.slice(word.length);
  const meaning = words.get(word.toLowerCase());
  if (meaning !== undefined && !variables.includes(word)) return sign(meaning, word.length);
  const short = letterWords.get(word);
  if (short === undefined) return null;
  if (short === "∪") {
    const isBetweenSets =
      /[)[\]}] ?$/.test(before) && /^ ?[([\]{]/.test(after) && /[,;]/.test(before + after);
    return isBetweenSets ? sign(short, 1) : null;
  }
  const joinsStatements = /[=<>≤≥≠]/.test(before) && /^ -?[\p{L}\d_*]{1,6} ?(?:[=<>≤≥≠]|!=)/u.test(after);
  const joinsValues = !isKey && !variables.includes(word) ? /^ -?[\w(]/.test(after) : /^ \d/.test(after);
  return /[\p{L}\d)}] $/u.test(before) && (joinsStatements || joinsValues) ? sign(short, 1) : null;
}

/** What an answer calls its value, as in `f'(x) =`, `dy/dx =`, `x1,2 =` or `MC =`. It needn't be among the variables. */
function labelAt({ rest, variables, isKey }: Place): Found | null {
  const [typed, name = "", mark = ""] =
    /^(\p{L}{1,12}(?:_?\{?\d(?:[./]\d|\d?)\}?|_\{?\p{L}{1,12}\}?)?)\*?((?:'{0,3}|\^\(?-1\)?)(?:\((?:\p{L}_?\d?(?:, ?\p{L}_?\d?){0,3}|\d)\))?|(?<=^d.)\/d\p{L})(?= ?[=≈](?![</]))/u.exec(
      rest,
    ) ?? [];
  if (typed === undefined) return null;
  const names = namesAt(name, { variables, isKey });
  if (
    names.some(({ kind, value }) => kind === "function" && (mark !== "" || !["Max", "Min"].includes(value)))
  )
    return null;
  const areKnown = names.every(
    ({ kind, value }) => kind !== "function" && (isKey || kind === "constant" || variables.includes(value)),
  );
  // The left side of pV = nRT is a product, and that of x2 = 3 is the second solution.
  if (mark === "" && areKnown && names.length > 1 && !typed.endsWith("*")) return null;
  const [only] = names.filter(({ kind, length }) => kind === "variable" && length === name.length);
  return {
    kind: "variable",
    value: (only?.value ?? variableName(name)) + mark.replaceAll(" ", ""),
    length: typed.length,
  };
}

/** All names up to the next space or sign. */
function namesAt(text: string, known: Names): Name[] {
  const names: Name[] = [];
  for (let rest = text; startsWithLetter(rest);) {
    const name = nameAt(rest, known);
    names.push(name);
    rest = rest.slice(name.length);
  }
  return names;
}

/** Throws for letters that may be a word, a unit or a typo. One letter on its own is a variable, even if it's the wrong one. */
function knownNamesAt({ before, rest, variables, isKey }: Place): Name[] {
  // A constant of integration isn't among the variables.
  if (!isKey && /\+ ?$/.test(before) && /^(?:[CK]|cte|[ck]onst)$/i.test(rest))
    return [{ kind: "variable", value: rest.length === 1 ? rest : "C", length: rest.length }];
  const names = namesAt(rest, { variables, isKey });
  const typed = rest.slice(
    0,
    names.reduce((sum, { length }) => sum + length, 0),
  );
  const after = rest.slice(typed.length);
  const unclear = (...meant: string[]) =>
    new Unclear(
      "unknown_name",
      typed,
      meant.map((each) => before + each + after),
    );
  const unknown = names.filter(({ kind, value }) => kind === "variable" && !variables.includes(value));
  // After an i, as in 2i + 3j, the letters j and k are unit vectors, not unknown variables.
  const [first] = unknown.filter(({ value }) => !(/^[jk]$/.test(value) && /[ij] ?[+-]/.test(before)));
  if (first === undefined) return names;
  const product =
    names.every(({ length }) => length === 1) && names.length <= 4 ? [[...typed].join("*")] : [];
  if (isKey) {
    const letters = names.filter(({ length }) => length === 1).length;
    const isWord = letters >= 4 && /^.[a-z]+$/.test(typed) && /.[aeiou]/.test(typed);
    const isCall =
      letters >= 3 &&
      /^[a-z]+$/.test(typed) &&
      (typed.startsWith("arc") || (letters === names.length && after.startsWith("(")));
    // As products, f(x) + f(y) would be f(x + y).
    if (isWord || isCall || (typed.endsWith("f") && after.startsWith("(")))
      throw unclear(...namesNear(typed, variables), ...product);
    return names;
  }
  const alike = variablesLike(first.value, variables);
  if (alike.length > 0)
    throw unclear(...alike.map((each) => (names.length === 1 ? each : typed.replace(first.value, each))));
  if (names.length > 1) throw unclear(...namesNear(typed, variables), ...product);
  const [, stem = "", digits] = /^(\p{L})(\d{1,9})$/u.exec(typed) ?? [];
  if (variables.includes(stem)) throw unclear(`${stem}^${digits}`, `${stem}*${digits}`);
  if (/[_']/.test(first.value)) throw unclear(...namesNear(typed, variables), typed.replace("_", ""));
  if (typed === "E" && after.startsWith("^")) throw unclear("e");
  if (typed === "R" && after === "" && /^$|= ?$/.test(before)) throw unclear("ℝ");
  if (/^x$/i.test(typed) && /[\w)] $/.test(before) && /^ [\w(]/.test(after)) throw unclear("*");
  if (/[\w)] $/.test(before) && !functions.has(before.trim()) && /^(?:$|[/^])/.test(after))
    throw new Unclear("unknown_name", rest, [before.trim()]);
  return names;
}

/** Throws `Unclear`. */
export function tokensOf(text: string, names: Names): Token[] {
  const tokens: Token[] = [];
  let from = 0;
  while (from < text.length) {
    // Only a function can have a subscript that isn't part of its name: log_2.
    const isSubscript = text[from] === "_" && tokens.at(-1)?.kind === "function";
    if (isSubscript) tokens.push({ kind: "sign", value: "_", from, to: from + 1 });
    if (isSubscript || text[from] === " ") {
      from++;
      continue;
    }
    const place = { ...names, before: text.slice(0, from), rest: text.slice(from) };
    const startsStatement = [",", ";", "∨", "∧"].includes(tokens.at(-1)?.value ?? ",");
    const found = startsWithLetter(place.rest)
      ? (wordAt(place) ?? (startsStatement ? labelAt(place) : null) ?? knownNamesAt(place))
      : (numberAt(place) ?? signAt(place));
    for (const { kind, value, length } of [found].flat()) {
      tokens.push({ kind, value, from, to: from + length });
      from += length;
    }
  }
  return tokens;
}
