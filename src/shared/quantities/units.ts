/** Reads compound units, such as `m/s²`, `kg m^-3` and `J/(kg K)`. All that follows a slash is below the line. */
import { plainQuantity, raised } from "./numbers.ts";
import { type Factor, measureOf, symbolsIn, symbolsLike } from "./symbols.ts";
import { phrases, zeros } from "./unit-table.ts";

export interface Unit {
  /** In symbols, such as `J/(kg·K)`. */
  readonly text: string;
  /**
   * The powers of the base units, such as `m1 s-2 `. Units that can be converted into each other have the same dimension. Empty
   * for a percentage.
   */
  readonly dimension: string;
  /** The size of the unit in base units. `zero`, where its scale starts, is in base units too. */
  readonly size: number;
  readonly zero: number;
}

interface Word {
  readonly letters: string;
  /** The exponent written on the word itself. In `kgm^2`, it only belongs to the last symbol. */
  readonly power: number;
  /** The exponent that the word gets from slashes and from the brackets around it. */
  readonly outer: number;
}

const lengthMax = 60;
const wordsMax = 8;
const guessesMax = 24;
const token = /([\p{L}°]{1,30}|[\p{Sc}%‰)])(?: ?\^ ?([+-]?\d)|(-?[1-4]))?|[ (/*·×.]|(?<=\p{L})-(?=\p{L})/guy;

function wordsIn(typed: string): Word[] {
  if (typed.length > lengthMax) return [];
  const text = phrases.reduce((all, [phrase, plain]) => all.replaceAll(phrase, plain), plainQuantity(typed));
  const tokens = [...text.matchAll(token)];
  if (tokens.map(([whole]) => whole).join("") !== text || /\/ ?(?:$|[/)])/.test(text)) return [];
  const around: { words: Word[]; sign: number }[] = [];
  let group: (typeof around)[number] = { words: [], sign: 1 };
  for (const [whole, letters, marked, bare] of tokens) {
    const power = Number(marked ?? bare ?? 1);
    if (whole === "/") group.sign = -1;
    else if (whole === "(") {
      around.push(group);
      group = { words: [], sign: 1 };
    } else if (letters === ")") {
      const parent = around.pop();
      if (parent === undefined) return [];
      parent.words.push(...group.words.map((word) => ({ ...word, outer: word.outer * power * parent.sign })));
      group = parent;
    } else if (letters !== undefined) group.words.push({ letters, power, outer: group.sign });
  }
  return around.length > 0 || group.words.length > wordsMax ? [] : group.words;
}

function unitOf(factors: readonly Factor[]): Unit {
  const side = (sign: number) =>
    factors
      .filter(([, power]) => power * sign > 0)
      .map(([symbol, power]) => symbol + (power === sign ? "" : raised(power * sign)))
      .join("·");
  const below = side(-1).includes("·") ? `(${side(-1)})` : side(-1);
  const text = (side(1) || "1") + (below && `/${below}`);
  const { size, powers } = measureOf(factors);
  const bases = [...powers].flatMap(([base, power]) => (power === 0 ? [] : `${base}${power} `));
  return { text, size, dimension: bases.sort().join(""), zero: zeros.get(text) ?? 0 };
}

function unitsIn(typed: string, meanings: (word: Word) => string[][]): Unit[] {
  const words = wordsIn(typed);
  let products: Factor[][] = words.length > 0 ? [[]] : [];
  for (const word of words) {
    const choices = meanings(word).map((symbols) =>
      symbols.map(
        (symbol, at): Factor => [symbol, word.outer * (at === symbols.length - 1 ? word.power : 1)],
      ),
    );
    products = products.flatMap((start) => choices.map((end) => [...start, ...end])).slice(0, guessesMax);
  }
  return products.map(unitOf).filter(({ size }) => size > 0 && Number.isFinite(size));
}

function usualMeaning({ letters, power, outer }: Word): string[][] {
  // In ms⁻¹ and W/mK, the m is a meter.
  if ((letters === "ms" && power < 0) || (letters === "mK" && outer < 0)) return [[...letters]];
  const symbols = symbolsIn(letters);
  return symbols === undefined ? [] : [symbols];
}

/** Null if it's no unit that we know. Case matters in symbols, but not in names. */
export const readUnit = (typed: string): Unit | null => unitsIn(typed, usualMeaning)[0] ?? null;

/** All that the writer may have meant, such as `mW` and `MW` for `mw`. */
export const unitsLike = (typed: string): Unit[] =>
  unitsIn(typed, (word) => {
    const all = [...usualMeaning(word), ...symbolsLike(word.letters)];
    return [...new Map(all.map((symbols) => [symbols.join(), symbols])).values()];
  });
