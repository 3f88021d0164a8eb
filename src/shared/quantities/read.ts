/** Reads a number with its unit. The preview in the browser and the checker on the server both call this. */
import { hasDecimalComma } from "../math/read.ts";
import { type ExactNumber, exactReadings, readNumber } from "../text/typed-number.ts";
import { type QuantityParts, raised, splitQuantity } from "./numbers.ts";
import { readUnit, type Unit } from "./units.ts";

export interface QuantityContext {
  /** The writer's language, which decides what 1,250 and 1.250 mean. */
  readonly language?: string | undefined;
  /** The names that the instructor has listed. */
  readonly units?: readonly string[] | undefined;
}

export interface Quantity extends QuantityParts {
  /** The possible values, usually one. Without a language, 1,250 has two readings, and the one that scores better counts. */
  readonly values: readonly ExactNumber[];
  /** What it would be in another language. */
  readonly otherValue: number | null;
  /** Null if there is none, or if we don't know it. */
  readonly unit: Unit | null;
  /** How it was read, such as `3 × 10⁸ m/s`. */
  readonly text: string;
}

function valuesOf(number: string, language: string | undefined): Pick<Quantity, "values" | "otherValue"> {
  const read = readNumber(number);
  if (language === undefined || read.kind !== "ambiguous")
    return { values: exactReadings(number), otherValue: null };
  const [small, large] = read.readings;
  return number.includes(",") === hasDecimalComma(language)
    ? { values: [small], otherValue: large }
    : { values: [large], otherValue: small };
}

function numberText(number: string, value: ExactNumber, language: string | undefined): string {
  if (number.includes("/")) return number;
  const plain = typeof value === "number" && /[e^]/i.test(number) ? value.toExponential() : String(value);
  const text = plain.replace(/e([+-]?\d+)/, (_, power) => ` × 10${raised(Number(power))}`);
  return language !== undefined && hasDecimalComma(language) ? text.replace(".", ",") : text;
}

/** Null if it isn't one number, with or without a unit. Its time is bounded for any text. */
export function readQuantity(typed: string, { language, units = [] }: QuantityContext = {}): Quantity | null {
  const parts = splitQuantity(typed, units);
  if (parts === null) return null;
  const { number, unitName } = parts;
  const { values, otherValue } = valuesOf(number, language);
  const unit = unitName === "" ? null : readUnit(unitName);
  const shown = values.length > 1 ? number : numberText(number, values[0] ?? 0, language);
  const text = `${shown} ${unit === null || units.includes(unitName) ? unitName : unit.text}`.trim();
  return { ...parts, values, otherValue, unit, text };
}

/** The reading in TeX, as it's stored with an answer. */
export function quantityAsTex({ text }: Quantity): string {
  const tex = text
    .replaceAll(/[\\{}^~]/g, "")
    .replaceAll(/[%$#&_ ]/g, "\\$&")
    .replaceAll(",", "{,}")
    .replaceAll(/[⁻⁰¹²³⁴-⁹]+/g, (power) => `^{${power.normalize("NFKC").replace("−", "-")}}`);
  return `\\mathrm{${tex}}`;
}
