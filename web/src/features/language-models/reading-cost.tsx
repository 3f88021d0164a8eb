/** Says where pages go when a model reads them, and what that costs. */
import type { ReadOutput } from "../../client/contract.ts";
import { addMessages, text } from "../../ui/text.ts";
import { moneyText } from "./amounts.ts";
import reading from "./en/reading.json";

addMessages(reading);

declare module "../../ui/text.ts" {
  interface Catalogs {
    modelReading: typeof reading;
  }
}

interface ReadingCostProps {
  readonly offer: NonNullable<ReadOutput<"materials.getPdfModel">["offer"]>;
  readonly pages: number;
}

export function ReadingCost({ offer: { host, cost, currency }, pages }: ReadingCostProps) {
  return (
    <>
      {pages > 0 && <p>{text("modelReading.pages", { count: pages })}</p>}
      <p>
        {host === null ? text("modelReading.atSchool") : text("modelReading.hosted", { host })}{" "}
        {cost > 0
          ? text("modelReading.cost", { cost: moneyText(cost, currency) })
          : text("modelReading.noPrice")}
      </p>
    </>
  );
}
