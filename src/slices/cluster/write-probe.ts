import type { Kysely } from "kysely";
import { z } from "zod";
import { Refusal } from "#kernel/declare/errors.ts";
import { hasRole } from "#kernel/declare/policy.ts";
import { probeByKey, putProbe } from "./probes.ts";
import { Probe, probeIdleMs, probeKeyField, probesClearedMax, probesMax, probeValueField } from "./schema.ts";
import { type ClusterTables, operation } from "./tables.ts";

/**
 * Writes a value, to check from outside what the store guarantees. It is a normal command, so the result is true for
 * all others.
 */
export const writeProbe = operation({
  name: "cluster.writeProbe",
  summary: "Writes the value of a key, optionally only if the current value is as expected.",
  kind: "command",
  input: z.strictObject({
    key: probeKeyField,
    value: probeValueField,
    expected: probeValueField
      .nullable()
      .optional()
      .meta({ description: "Write only if this is the current value. Null to write only if there is none." }),
  }),
  output: Probe,
  policy: hasRole("admin"),
  refusals: { probes_full: "failed_precondition" },
  examples: [
    { summary: "Write unconditionally", input: { key: "check", value: "1" } },
    { summary: "Write only if there is no value", input: { key: "check", value: "1", expected: null } },
    { summary: "Compare and set", input: { key: "check", value: "2", expected: "1" } },
  ],
  async handle({ input, tx, now }) {
    const { key, value, expected } = input;
    const [row] = await probeByKey(tx, { key });
    const current = row?.value ?? null;
    if (expected !== undefined && expected !== current) throw otherThanExpected(current, row?.version ?? 0);
    if (row === undefined) await makeRoom(tx, now);
    const version = (row?.version ?? 0) + 1;
    await putProbe(tx, { key, value, version, written_at: now });
    return { key, value, version };
  },
});

/** The refusal for a value that isn't the expected one. It includes the current value, so that the caller doesn't have to ask again. */
function otherThanExpected(current: string | null, version: number): Refusal {
  const is = current === null ? "There is no value" : `The value is ${JSON.stringify(current)}`;
  const message = `${is} (version ${version}), which isn't the expected one.`;
  return new Refusal("conflict", message, { problems: [{ field: "expected", message }] });
}

/** Deletes old probes to make room for one more. Refuses if there are none. */
async function makeRoom(tx: Kysely<ClusterTables>, now: number): Promise<void> {
  const { count } = await tx
    .selectFrom((inner) => inner.selectFrom("cluster_probes").select("key").limit(probesMax).as("some"))
    .select(({ fn }) => fn.countAll<number>().as("count"))
    .executeTakeFirstOrThrow();
  if (Number(count) < probesMax) return;
  const idle = await tx
    .selectFrom("cluster_probes")
    .select("key")
    .where("written_at", "<", now - probeIdleMs)
    .orderBy("written_at")
    .limit(probesClearedMax)
    .execute();
  if (idle.length === 0)
    throw new Refusal(
      "probes_full",
      `There are already ${probesMax} probes, which is the maximum. Use fewer keys.`,
    );
  await tx
    .deleteFrom("cluster_probes")
    .where(
      "key",
      "in",
      idle.map(({ key }) => key),
    )
    .execute();
}
