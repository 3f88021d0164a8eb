/** Splits letters into variables, constants and functions. With the variables `v_0` and `t`, `v0tsin` is three names. */
import { distance } from "fastest-levenshtein";
import { constants, functions, greekLetters } from "./vocabulary.ts";

export interface Names {
  /** As `variableName` spells them. */
  readonly variables: readonly string[];
  /** A key introduces its own variables. An answer uses those of the question. */
  readonly isKey?: boolean | undefined;
}

export interface Name {
  readonly kind: "variable" | "constant" | "function";
  /** A variable's name, or an operator. */
  readonly value: string;
  /** How many characters it takes. */
  readonly length: number;
}

const builtIn = [...functions.keys(), ...constants.keys(), ...greekLetters.values()];
/** What people type for a Greek letter, besides the start of its name. */
const lookAlikes: Readonly<Record<string, string>> = { omega: "w", mu: "u", rho: "p", nu: "v", eta: "n" };

const stemOf = (variable: string) => variable.split(/[_']/)[0] ?? "";

/** `V_0` for `v_0`, and `v_0` for `V_0`. Greek letters and longer names stay as they are. */
export const inOtherCase = (name: string): string =>
  name.replace(/^[a-z](?![a-z])/i, (letter) => (letter < "a" ? letter.toLowerCase() : letter.toUpperCase()));

/** The one spelling of a variable that an instructor has named: `ω0` is `omega_0`. */
export const variableName = (typed: string): string =>
  [...typed.normalize("NFKC").replaceAll(/[\\{} ]/g, "")]
    .map((letter) => greekLetters.get(letter) ?? letter)
    .join("")
    .replace(/^(\p{L}{1,30})(?=\d)/u, "$1_");

/** The longest spelling that `rest` starts with, or else its first letter. */
function spellingAt(rest: string, stems: readonly string[]): string {
  const word = /^\p{L}{1,20}/u.exec(rest)?.[0] ?? "";
  const isProduct = (spelling: string) =>
    // With the variable a, asin(x) is a · sin(x). With m and u, mu is m · u.
    functions.has(spelling.slice(1))
      ? stems.includes(spelling.charAt(0))
      : spelling.length === 2 &&
        !["ln", "pi"].includes(spelling) &&
        [...spelling].every((letter) => stems.includes(letter));
  const found = [...stems, ...builtIn.filter((each) => word.startsWith(each) && !isProduct(each))];
  // Phones start with a capital. But Acos(x) has an amplitude, and LN can be a product.
  const lower = word.toLowerCase();
  const isCapitalized =
    (functions.has(lower) ? word.length > 2 || /^ ?\(/.test(rest.slice(2)) : constants.has(lower)) &&
    !functions.has(word.slice(1)) &&
    ![...word].every((letter) => stems.includes(letter));
  if (isCapitalized) found.push(word);
  return (
    found.filter((each) => word.startsWith(each)).sort((a, b) => b.length - a.length)[0] || rest.charAt(0)
  );
}

/** The subscript that `rest` starts with, as typed and as meant. */
function subscriptAt(rest: string, stem: string, variables: readonly string[]): readonly [string, string] {
  const marked = /^_\{\{\{?(\d{1,9})\}?\}\}|^_[{(] ?([\p{L}\d]{1,20}) ?[})]/u.exec(rest);
  if (marked !== null) return [marked[0], marked[1] ?? marked[2] ?? ""];
  const bar = rest.startsWith("_") ? "_" : "";
  if (
    rest.startsWith(`${bar}o`) &&
    !rest.startsWith("omega") &&
    variables.includes(`${stem}_0`) &&
    !variables.some((each) => each.startsWith(`${stem}_o`))
  )
    return [`${bar}o`, "0"];
  const [known] = variables
    .filter((each) => each.startsWith(`${stem}_`))
    .map((each) => each.slice(stem.length + 1).replaceAll("'", ""))
    .filter((each) => rest.startsWith(bar + each) && !/^\d/.test(rest.slice((bar + each).length)))
    .filter((each) => bar !== "" || !variables.includes(stem) || !variables.includes(each))
    .sort((a, b) => b.length - a.length);
  const subscript =
    known ?? (bar === "" ? /^\d{1,9}/ : /^(?:\d{1,9}|\p{L}{1,20})/u).exec(rest.slice(bar.length))?.[0];
  return subscript === undefined ? ["", ""] : [bar + subscript, subscript];
}

/** The name at the start of `rest`, which starts with a letter. The question's variables win over all other names. */
export function nameAt(rest: string, { variables, isKey }: Names): Name {
  const stems = variables.map(stemOf);
  // Δx is one quantity. As a product, the Δ in Δx/Δt would cancel.
  const change = /^(?:Δ|Delta|delta(?=[ _]?[A-Z]))[ _]?(\p{L})/u.exec(rest);
  const isChange = change !== null && (!rest.startsWith("d") || stems.includes(`Delta${change[1]}`));
  const spelling = isChange ? change[0] : spellingAt(rest, stems);
  const written = isChange ? `Delta${change[1]}` : (greekLetters.get(spelling) ?? spelling);
  // If the question has a Q and no q, people type either.
  const isOtherCase =
    !isKey && !stems.includes(written) && !constants.has(written) && stems.includes(inOtherCase(written));
  const stem = isOtherCase ? inOtherCase(written) : written;
  const word = stem.length > 1 ? stem.toLowerCase() : stem;
  const operator = functions.get(word);
  if (operator !== undefined && !stems.includes(stem))
    return { kind: "function", value: operator, length: spelling.length };
  const [typed, subscript] = subscriptAt(rest.slice(spelling.length), stem, variables);
  const primes = /^'{0,3}/.exec(rest.slice(spelling.length + typed.length))?.[0] ?? "";
  const value = stem + (subscript && `_${subscript}`) + primes;
  const length = spelling.length + typed.length + primes.length;
  const constant = value === stem && !variables.includes(value) ? constants.get(word) : undefined;
  return constant === undefined
    ? { kind: "variable", value, length }
    : { kind: "constant", value: constant, length };
}

/** The variables that someone may have meant by a name that the question doesn't have: `omega` for `w`. */
export function variablesLike(name: string, variables: readonly string[]): string[] {
  const fold = (each: string) => each.replace("_", "").toLowerCase();
  return variables.filter(
    (each) =>
      fold(each) === fold(name) ||
      lookAlikes[each] === name ||
      ([...greekLetters.values()].includes(each) && each.charAt(0) === name),
  );
}

/** The variables and functions that are one typo away from a word. */
export const namesNear = (word: string, variables: readonly string[]): string[] =>
  [...variables, ...functions.keys()].filter(
    (each) =>
      each.length > 1 &&
      distance(each.replace("_", "").toLowerCase(), word.replace("_", "").toLowerCase()) <= 1,
  );
