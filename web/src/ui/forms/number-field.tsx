/**
 * A field for a number. `1,250` can mean two numbers, so we ask which one. A browser's own number field would silently decide
 * by its language. A form reads the number itself. Elsewhere, use `numberIn`.
 */
import { readNumber } from "../../../../src/shared/text/typed-number.ts";
import { text } from "../text.ts";
import { TextField, type TextFieldProps } from "./fields.tsx";

export interface NumberFieldProps extends Omit<TextFieldProps, "type" | "validate" | "inputMode" | "rows"> {
  readonly min?: number;
  readonly max?: number;
  /** 0.01 for two decimals, and "any" for more; whole numbers when absent. */
  readonly step?: "any" | 0.01 | 1;
  /** For a number that replaces another, where someone may type "+1" to mean one more. */
  readonly refusesPlus?: boolean;
}

export function NumberField({ min, max, step = 1, refusesPlus = false, ...props }: NumberFieldProps) {
  // Only a phone's full keyboard has a minus.
  const keyboard = min === undefined || min < 0 ? "text" : step === 1 ? "numeric" : "decimal";
  function validate(typed: string) {
    if (refusesPlus && typed.trim().startsWith("+")) return text("number.plus");
    return typed.trim() === "" ? null : problemOf(typed, { min, max, step });
  }
  return <TextField {...props} inputMode={keyboard} autoComplete="off" validate={validate} />;
}

/** The error to show, or null. */
function problemOf(
  typed: string,
  { min = Number.NEGATIVE_INFINITY, max = Number.POSITIVE_INFINITY, step }: Limits,
): string | null {
  const read = readNumber(typed);
  if (read.kind === "ambiguous") {
    const [one, other] = read.readings;
    return text("number.ambiguous", { typed: typed.trim(), one: String(one), other: String(other) });
  }
  if (read.kind === "none") return text("number.none");
  const steps = step === "any" ? 0 : read.value / step;
  if (Math.abs(steps - Math.round(steps)) > 1e-6)
    return text(step === 1 ? "number.whole" : "number.decimals");
  if (read.value >= min && read.value <= max) return null;
  if (Number.isFinite(min) && Number.isFinite(max)) return text("number.between", { min, max });
  return Number.isFinite(min) ? text("number.atLeast", { min }) : text("number.atMost", { max });
}

interface Limits {
  readonly min: number | undefined;
  readonly max: number | undefined;
  readonly step: number | "any";
}
