/** Takes a typed quantity apart: `v = 3×10⁸ m/s` has a label, a number and a unit. It needs no table of units. */
import { exactReadings, plainDigits } from "../text/typed-number.ts";

export interface QuantityParts {
  readonly label: string;
  /** As `exactReadings` reads it. */
  readonly number: string;
  /** Empty if there is none. */
  readonly unitName: string;
}

const lengthMax = 600;
const texSigns = new Map(
  Object.entries({ times: "×", cdot: "·", Omega: "Ω", mu: "μ", pi: "π", approx: "≈" }),
);
const labelFirst =
  /^(?:([\p{L}∆|][\p{L}\d_()|']{0,20})? ?[=≈≃≅~]{1,2} ?)?(?:(?:about|app?rox|ca|etwa)\.? )?/iu;
const numberFirst = /^[+-]?[\d.,' ]{0,600}\d[.,]?(?: ?\/ ?-?\d+|(?: ?e ?|×10\^|\^)[+-]?\d+)?/i;

/** An exponent in raised digits. */
export const raised = (power: number): string =>
  [...String(power)].map((digit) => "⁰¹²³⁴⁵⁶⁷⁸⁹"[Number(digit)] ?? "⁻").join("");

/** Without TeX, and with one way to write each sign and each power of ten. */
export function plainQuantity(typed: string): string {
  const text = typed
    .replaceAll(/[º˚]|\^\{?\\circ/g, "°")
    .replaceAll(/[∙⋅•]/g, "·")
    .replaceAll(/\\(?:text|mathrm)|\\(?=[%$])/g, "")
    .replaceAll(/\\[,; ]/g, " ")
    .replaceAll(/\\([a-z]{2,6}) ?/gi, (command, name: string) => texSigns.get(name) ?? command)
    .replaceAll(/[{}]/g, "");
  return plainDigits(text)
    .replace(/10 ?(?:\^|\*\*|hoch) ?(?:\(([+-]?\d{1,3})\)|([+-]?) ?(?=\d))/, "10^$1$2")
    .replace(/(?<=[\d.])(?: ?(?:[x×*·]|mal) ?10(?:\^|(?=-\d))| 10\^)/i, "×10^");
}

const isNumber = (text: string) => exactReadings(text).length > 0;
const tight = (text: string) => text.replaceAll(/(?<!\d) | (?!\d)/g, "");

/** The number before or after a unit. The sign goes before a currency: -$5. */
function numberBeside(text: string, unit: string): string {
  const sign = ["", "-", "+"].find((each) => text.startsWith(each + unit));
  if (sign !== undefined) return sign + text.slice((sign + unit).length).trim();
  return text.endsWith(unit) ? text.slice(0, -unit.length).trim() : "";
}

/** Null without a number, or with more than a unit after it. The `listed` units are found whatever they look like. */
export function splitQuantity(typed: string, listed: readonly string[] = []): QuantityParts | null {
  if (typed.length > lengthMax) return null;
  const plain = plainQuantity(typed.trim().replace(/^\$(.+)\$$/, "$1"));
  if (plain.length > lengthMax) return null;
  const [start = "", label = ""] = labelFirst.exec(plain) ?? [];
  const text = plain.slice(start.length).replace(/^- /, "-");
  for (const unitName of listed) {
    const number = numberBeside(tight(text), tight(plainQuantity(unitName)));
    if (number !== "" && isNumber(number)) return { label, number, unitName };
  }
  if (isNumber(text)) return { label, number: text, unitName: "" };
  const ordered = text
    .replace(/\.$/, "")
    .replace(/^([+-]?)(\p{Sc}|USD|EUR|GBP|CHF) ?(-?[\d.,' ]{0,40}\d)/u, "$1$3 $2")
    .replace(/ 1\/(?=[\p{L}(])/u, " /")
    // Only angles can have π, because a numeric question asks for the calculated result.
    .replace(/^(-?)(\d{0,9})[ *·]?(?:π|pi)(?:\/(\d{1,9}))?(?= ?rad)/, (_, sign, times, parts) =>
      String(sign + ((Number(times || 1) * Math.PI) / Number(parts ?? 1)).toPrecision(14)),
    );
  const number = numberFirst.exec(ordered)?.[0] ?? "";
  const unitName = ordered
    .slice(number.length)
    .trim()
    .replace(/^\[(.+)\]$/, "$1");
  return isNumber(number) && /^(?:$|[/(]{0,2} ?[\p{L}\p{Sc}°%‰])/u.test(unitName)
    ? { label, number, unitName }
    : null;
}

export interface Precision {
  /** The count of significant figures. 1200 has from 2 to 4, and a fraction has none. */
  readonly figuresMin: number;
  readonly figuresMax: number;
  /** What the last digit is worth: 0.01 for 2.50, and 0 for what is exact, such as 1/3 or 10^3. */
  readonly step: number;
}

/** How precisely `number` is written, if it means `value`. */
export function precisionOf(number: string, value: number): Precision {
  if (/^-?10\^/.test(number)) return { figuresMin: 1, figuresMax: 1, step: 0 };
  const [factor = "", exponent] = number.split(/[e×]/i);
  const digits = factor.replaceAll(/\D/g, "").replace(/^0+/, "");
  if (number.includes("/") || digits === "") return { figuresMin: 0, figuresMax: 0, step: 0 };
  const step = Number(Math.abs(value / Number(digits)).toPrecision(1));
  const isOpen = step === 1 && exponent === undefined && /\d$/.test(factor);
  return { figuresMin: isOpen ? digits.search(/(?<!0)0*$/) : digits.length, figuresMax: digits.length, step };
}
