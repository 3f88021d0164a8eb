/** A number as students type it, with or without a unit. */
import { type ExactNumber, exactReadings, plainDigits } from "#shared/text/typed-number.ts";
import type { ItemUnit } from "./parts.ts";

/** The readings in the unit of the key. A unit can come before or after the number, and its case matters: mW, MW. */
export function quantityIn(
  typed: string,
  units: readonly ItemUnit[],
): { readings: ExactNumber[]; hasUnit: boolean } {
  const tight = (text: string) =>
    plainDigits(text.replaceAll(/[º˚]/g, "°").replaceAll(/[∙⋅]/g, "·")).replaceAll(/(?<!\d) | (?!\d)/g, "");
  const text = tight(typed);
  for (const unit of units) {
    const name = tight(unit.name);
    const before = text.endsWith(name) ? text.slice(0, -name.length) : "";
    // The sign goes before a currency: -$5.
    const start = ["", "-", "+"].find((sign) => text.startsWith(sign + name));
    const readings = exactReadings(
      start === undefined ? before : start + text.slice((start + name).length).trim(),
    );
    if (readings.length > 0)
      return {
        readings: readings.map((each) => (unit.multiplier === 1 ? each : Number(each) / unit.multiplier)),
        hasUnit: true,
      };
  }
  return { readings: exactReadings(typed), hasUnit: false };
}
