/** What an instructor is told before a model reads pages. */

import { z } from "zod";
import type { Database } from "#engines/store/port.ts";
import { jobOffer, usageOfPages } from "#slices/language-models/api.ts";
import { readsPages } from "./read-page.ts";

export const PageReadingOffer = z
  .object({
    host: z.string().nullable().meta({ description: "Where the pages go. Null if they stay in the school." }),
    cost: z.number().meta({ description: "An estimate. 0 if the school has entered no prices." }),
    currency: z.string(),
  })
  .meta({ id: "PageReadingOffer" });

type Asked = Omit<Parameters<typeof jobOffer>[1], "ability" | "usage"> & { readonly pages: number };

/** Null unless the person may use a model that sees, and that has passed its trial. */
export async function pageReadingOffer(
  database: Database,
  { pages, ...asked }: Asked,
): Promise<z.output<typeof PageReadingOffer> | null> {
  const offer = await jobOffer(database, { ...asked, ability: readsPages, usage: usageOfPages(pages) });
  return offer?.seesImages ? { host: offer.host, cost: offer.cost, currency: offer.currency } : null;
}
