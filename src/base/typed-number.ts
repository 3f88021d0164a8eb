/**
 * Reads numbers as people type and paste them. A point or comma can separate decimals or thousands, and people from
 * different countries work on the same file. So `1,250` isn't guessed: both readings are returned. The server and the
 * app use this function.
 */

export type TypedNumber =
  | { readonly kind: "number"; readonly value: number }
  /** Both possible values, the smaller one first. */
  | { readonly kind: "ambiguous"; readonly readings: readonly [number, number] }
  | { readonly kind: "none" };

/** Possible separators between thousands. */
const thousandsSigns = ["", ".", ",", "'", " "];
const decimalSigns = [".", ","];

/** The number in `text`, or `ambiguous` if there are two readings. */
export function readNumber(text: string): TypedNumber {
  const plain = text
    .normalize("NFKC")
    .trim()
    .replace(/^[\u2212\u2013]/, "-")
    .replaceAll("\u2019", "'")
    // NFKC turns narrow and non-breaking spaces into normal ones.
    .replaceAll(/\s/g, " ");
  const values = new Set<number>();
  for (const thousands of thousandsSigns)
    for (const decimal of decimalSigns)
      if (thousands !== decimal) {
        const value = readAs(plain, thousands, decimal);
        if (value !== null) values.add(value);
      }
  const [one, other] = [...values].sort((a, b) => Math.abs(a) - Math.abs(b));
  if (one === undefined) return { kind: "none" };
  return other === undefined ? { kind: "number", value: one } : { kind: "ambiguous", readings: [one, other] };
}

/** The number in `text`. NaN if there is none, or if it could mean two. */
export function numberIn(text: string): number {
  const read = readNumber(text);
  return read.kind === "number" ? read.value : Number.NaN;
}

function readAs(text: string, thousands: string, decimal: string): number | null {
  const whole = thousands === "" ? "\\d*" : `[1-9]\\d{0,2}(?:[${thousands}]\\d{3})+`;
  const match = new RegExp(`^([+-]?)(${whole})(?:[${decimal}](\\d*))?$`).exec(text);
  if (match === null) return null;
  const [, sign, digits = "", decimals = ""] = match;
  if (digits === "" && decimals === "") return null;
  const value = Number(`${digits.replaceAll(/\D/g, "")}.${decimals}`);
  return sign === "-" ? -value : value;
}

/** NFKC alone would turn 10³ into 103, and 1½ into 11/2. */
export const plainDigits = (text: string) =>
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

/** What a student's answer can mean: nothing, one number, or two for 1,250. Also reads 1e3, 2×10⁻³, 3/4 and 1½. */
export function readingsOf(typed: string): number[] {
  const text = plainDigits(typed).replace(/^(-?)10 ?\^/, (_, sign) => `${sign}1*10^`);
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
