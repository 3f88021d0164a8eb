/** Numbers as students type them: 0,5 and 1 000, 1e3 and 2×10⁻³, 3/4 and 1½, with or without a unit. */
import { readNumber } from "#base/typed-number.ts";
import type { ItemUnit } from "./parts.ts";

/** NFKC alone would turn 10³ into 103, and 1½ into 11/2. */
const plain = (text: string) =>
  text
    .replaceAll(/[⁺⁻⁰¹²³⁴-⁹]+/g, "^$&")
    .replaceAll(/[¼-¾⅐-⅞]/g, " $&")
    .normalize("NFKC")
    .replaceAll(/[−–]/g, "-")
    .replaceAll("⁄", "/")
    .replaceAll(/\s+/g, " ")
    .trim()
    .replace(/^- /, "-");

function decimals(text: string): number[] {
  const read = readNumber(text);
  if (read.kind !== "ambiguous") return read.kind === "number" ? [read.value] : [];
  // 3.142 must not pass for 3142.
  return text.includes(".") ? [read.readings[0]] : [...read.readings];
}

/** What the text can mean: nothing, one number, or two for 1,250. */
export function readingsOf(typed: string): number[] {
  const text = plain(typed).replace(/^(-?)10 ?\^/, (_, sign) => `${sign}1*10^`);
  const fraction = /^([+-]?)(?:(\d+) (?=[1-9]))?(\d+) ?\/ ?(-?\d+)$/.exec(text);
  if (fraction !== null) {
    const [, sign, whole = 0, above, below] = fraction;
    return [(sign === "-" ? -1 : 1) * (Number(whole) + Number(above) / Number(below))].filter(
      Number.isFinite,
    );
  }
  const [, digits, power] =
    /^([+-]?[\d.,]+) ?(?:e|[x×*·] ?10 ?(?:\^|\*\*)) ?\(?([+-]?\d+)\)?$/i.exec(text) ?? [];
  if (digits === undefined) return decimals(text).filter(Number.isFinite);
  return [Number(`${digits.replace(",", ".")}e${power}`)].filter(Number.isFinite);
}

/** The readings in the unit of the key. A unit can come before or after the number, and its case matters: mW, MW. */
export function quantityIn(
  typed: string,
  units: readonly ItemUnit[],
): { readings: number[]; hasUnit: boolean } {
  const tight = (text: string) => plain(text).replaceAll(/(?<!\d) | (?!\d)/g, "");
  const text = tight(typed);
  for (const unit of units) {
    const name = tight(unit.name);
    const before = text.endsWith(name) ? text.slice(0, -name.length) : "";
    const readings = readingsOf(text.startsWith(name) ? text.slice(name.length) : before);
    if (readings.length > 0)
      return { readings: readings.map((each) => each / unit.multiplier), hasUnit: true };
  }
  return { readings: readingsOf(typed), hasUnit: false };
}
