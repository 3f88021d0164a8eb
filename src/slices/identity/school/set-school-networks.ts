import { z } from "zod";
import { isNetwork } from "#base/net/network.ts";
import { invalidField } from "#kernel/declare/errors.ts";
import { hasRole } from "#kernel/declare/policy.ts";
import { operation } from "../tables.ts";
import { schoolId } from "./school.ts";

const networksMax = 100;

/** Replaces the list of networks. The new list also applies to quiz attempts that are in progress. */
export const setSchoolNetworks = operation({
  name: "identity.setSchoolNetworks",
  summary: "Sets the school's networks.",
  kind: "command",
  input: z.strictObject({
    networks: z
      .array(z.string().max(100))
      .max(networksMax)
      .meta({ description: "IPv4 or IPv6 addresses and CIDR ranges." }),
  }),
  output: z.object({}),
  policy: hasRole("admin"),
  async handle({ input: { networks }, tx }) {
    const entry = networks.find((network) => !isNetwork(network));
    if (entry !== undefined)
      throw invalidField("networks", `“${entry}” isn't an IP address or a range such as 192.0.2.0/24.`);
    await tx
      .updateTable("school")
      .set({ networks: [...new Set(networks)] })
      .where("id", "=", schoolId)
      .execute();
    return {};
  },
});
