import { z } from "zod";
import { hasRole } from "#kernel/declare/policy.ts";
import { operation } from "../tables.ts";
import { comesFrom, schoolNetworks } from "./networks.ts";

/** The caller's own address shows an admin whether a proxy hides where people are. */
export const getSchoolNetworks = operation({
  name: "identity.getSchoolNetworks",
  summary: "Lists the school's networks, and says whether you're on one.",
  kind: "read",
  input: z.strictObject({}),
  output: z.object({
    networks: z.array(z.string()),
    address: z.string().nullable().meta({ description: "Your IP address, as Lyceum sees it." }),
    isInside: z.boolean(),
  }),
  policy: hasRole("admin"),
  async handle({ db, origin }) {
    const networks = await schoolNetworks(db);
    return { networks, address: origin.address, isInside: comesFrom(networks, origin) };
  },
});
