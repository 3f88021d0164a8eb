/** Lets admins decide whether the school has a catalog. */
import { z } from "zod";
import { hasRole, signedIn } from "#kernel/declare/policy.ts";
import { CatalogMode } from "../schema.ts";
import { operation } from "../tables.ts";
import { catalogMode } from "./catalog.ts";

const CatalogSettings = z.object({ mode: CatalogMode }).meta({ id: "CatalogSettings" });

export const getCatalogSettings = operation({
  name: "recommendations.getCatalogSettings",
  summary: "Returns whether the school has a catalog, and which courses it lists.",
  kind: "read",
  input: z.strictObject({}),
  output: CatalogSettings,
  policy: signedIn,
  underView: "narrowed",
  handle: async ({ db }) => ({ mode: await catalogMode(db) }),
});

export const setCatalogSettings = operation({
  name: "recommendations.setCatalogSettings",
  summary: "Turns the catalog off, or decides which courses it lists. What instructors chose is kept.",
  kind: "command",
  input: z.strictObject({ mode: CatalogMode }),
  output: CatalogSettings,
  policy: hasRole("admin"),
  async handle({ input: { mode }, tx }) {
    await tx
      .insertInto("catalog_settings")
      .values({ id: "school", mode })
      .onConflict((conflict) => conflict.column("id").doUpdateSet({ mode }))
      .execute();
    return { mode };
  },
});
