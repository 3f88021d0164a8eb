/** A quantity as the server reads it. It's loaded on demand, so that other pages don't get the table of units. */
import { type QuantityContext, readQuantity } from "../../../../src/shared/quantities/read.ts";
import { unitsLike } from "../../../../src/shared/quantities/units.ts";
import { locale, text } from "../../ui/text.ts";

const suggestionsMax = 2;
const either = new Intl.ListFormat(locale, { type: "disjunction" });

/**
 * Says how the quantity is read, or asks the student to clarify. `units` is empty if the answer has no unit, and missing if
 * students aren't told which.
 */
export function previewOf(typed: string, context: QuantityContext): { message: string; isUnclear: boolean } {
  const ask = (message: string) => ({ message, isUnclear: true });
  const quantity = readQuantity(typed, context);
  if (quantity === null) return ask(text("quantity.unreadable"));
  const { unit, unitName } = quantity;
  const { units } = context;
  if (unitName !== "" && units?.length === 0 && unit?.dimension !== "")
    return ask(text("quantity.onlyNumber"));
  if (unitName !== "" && unit === null && !units?.includes(unitName)) {
    const similar = unitsLike(unitName)
      .slice(0, suggestionsMax)
      .map((each) => each.text);
    return ask(
      similar.length > 0
        ? text("quantity.didYouMean", { unit: unitName, others: either.format(similar) })
        : text("quantity.unknownUnit", { unit: unitName }),
    );
  }
  const lacksUnit = unitName === "" && units === undefined;
  const message = text(lacksUnit ? "quantity.lacksUnit" : "quantity.readAs", { reading: quantity.text });
  return { message, isUnclear: false };
}
