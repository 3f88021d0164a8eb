/** Finds the symbols in a word, such as `kΩ` in "kiloohms" or `N` and `m` in "Nm", and what they measure. */
import { looseSpellings, metricUnits, otherUnits, prefixes } from "./unit-table.ts";

export type Factor = readonly [symbol: string, power: number];

/** A unit as a multiple of the base units. */
export interface Measure {
  readonly size: number;
  readonly powers: ReadonlyMap<string, number>;
}

const measures = new Map<string, Measure>();
const bySpelling = new Map<string, string>();
const byName = new Map<string, string>();
const wordsOf = (list: string) => list.split(" ").filter((word) => word !== "");

/** What a product of known symbols measures. */
export function measureOf(factors: readonly Factor[]): Measure {
  const powers = new Map<string, number>();
  let size = 1;
  for (const [symbol, power] of factors) {
    const measure = measures.get(symbol) ?? { size: 1, powers: new Map([[symbol, 1]]) };
    size *= measure.size ** power;
    for (const [base, times] of measure.powers) powers.set(base, (powers.get(base) ?? 0) + times * power);
  }
  return { size, powers };
}

for (const row of [...metricUnits, ...otherUnits]) {
  const [unit, names, factor = 1, definition = unit] = row;
  const parts = wordsOf(definition).map((each) => each.split("^"));
  const { size, powers } = measureOf(parts.map(([symbol = "", power = 1]) => [symbol, Number(power)]));
  const allowed = metricUnits.includes(row) ? prefixes : [];
  for (const [prefix, starts, scale] of [["", "", 1] as const, ...allowed]) {
    const symbol = prefix + unit;
    measures.set(symbol, { size: size * factor * scale, powers });
    const others = unit === "L" ? ["l"] : unit === "Ω" ? ["ohm", "Ohm", "ohms", "Ohms"] : [];
    for (const end of [unit, ...others])
      bySpelling.set(prefix + end, symbol).set(prefix.replace("μ", "u") + end, symbol);
    for (const start of starts.split(" "))
      for (const name of wordsOf(names)) byName.set(start + name, symbol);
  }
}

const byLowerCase = new Map(looseSpellings);
for (const [spelling, symbol] of bySpelling)
  byLowerCase.set(spelling.toLowerCase(), [...(byLowerCase.get(spelling.toLowerCase()) ?? []), symbol]);

/** Only these are written without a sign between them. With all symbols, most words would be units. */
const joinable = wordsOf("kg km cm mm kN kV MV mol mPa Pa atm eV °C N m s g K J W V A C T L Ω");
const joinedMax = 3;

function splits(word: string, fold: (symbol: string) => string, found: string[] = []): string[][] {
  if (word === "") return [found];
  if (found.length === joinedMax) return [];
  return joinable
    .filter((symbol) => word.startsWith(fold(symbol)) && !found.includes(symbol))
    .flatMap((symbol) => splits(word.slice(symbol.length), fold, [...found, symbol]));
}

/** The symbols that a word stands for. Undefined if it's no unit. */
export function symbolsIn(word: string): string[] | undefined {
  const name = word.normalize("NFD").replaceAll(/\p{M}/gu, "").toLowerCase();
  const [named] = ["", "s", "es", "n", "e", "en"].flatMap((ending) =>
    name.endsWith(ending) ? (byName.get(name.slice(0, name.length - ending.length)) ?? []) : [],
  );
  const symbol = bySpelling.get(word) ?? named;
  if (symbol !== undefined) return [symbol];
  // Kg and Km are slips, and have nothing to do with kelvins.
  return word.startsWith("K") && bySpelling.has(`k${word.slice(1)}`) ? undefined : splits(word, String)[0];
}

/** What a word could stand for in another case, as a plural, or divided in another way. */
export function symbolsLike(word: string): string[][] {
  const lower = word.toLowerCase();
  const spellings = [lower, lower.replace(/(?<=..)s$/, ""), symbolsIn(word)?.join("") ?? ""];
  const whole = new Set(spellings.flatMap((each) => byLowerCase.get(each) ?? []));
  const isKilo = lower.startsWith("k") && whole.size > 0;
  const joined = isKilo
    ? []
    : splits(lower, (symbol) => symbol.toLowerCase()).filter(({ length }) => length > 1);
  return [...[...whole].map((symbol) => [symbol]), ...joined];
}
