/** Numbers and money in the reader's language. */
import { locale } from "../../ui/text.ts";

/** One answer costs less than a cent, which shouldn't look free. */
export function moneyText(amount: number, currency: string): string {
  const digits = amount > 0 && amount < 0.01 ? { maximumSignificantDigits: 1 } : {};
  return amount.toLocaleString(locale, { style: "currency", currency, ...digits });
}

export function numberText(value: number): string {
  return value.toLocaleString(locale, { maximumFractionDigits: 1 });
}
