import { z } from "zod";
import { hasRole } from "#kernel/declare/policy.ts";
import { probeByKey } from "./probes.ts";
import { Probe, probeKeyField } from "./schema.ts";
import { operation } from "./tables.ts";

/**
 * Returns the value of a probe: at the position in the request, or with everything that was confirmed before. Otherwise
 * as the answering node has it.
 */
export const readProbe = operation({
  name: "cluster.readProbe",
  summary:
    "Returns the value of a key and how often it was written. The position is returned with the response.",
  kind: "read",
  input: z.strictObject({
    key: probeKeyField,
    strong: z
      .boolean()
      .optional()
      .meta({ description: "Whether to include every write that any node has confirmed." }),
  }),
  output: Probe,
  policy: hasRole("admin"),
  examples: [
    { summary: "Read from this node", input: { key: "check" } },
    { summary: "Read from the cluster", input: { key: "check", strong: true } },
  ],
  strong: ({ strong }) => strong === true,
  async handle({ input: { key }, db }) {
    const [row] = await probeByKey(db, { key });
    return { key, value: row?.value ?? null, version: row?.version ?? 0 };
  },
});
