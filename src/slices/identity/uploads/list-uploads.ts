import { z } from "zod";
import { actorKey } from "#kernel/declare/actor.ts";
import { signedInPerson } from "../policy.ts";
import { UnfinishedUpload } from "../schema.ts";
import { operation } from "../tables.ts";

/** Lists your unfinished uploads, latest first, from any device and node. The file store limits their number. */
export const listUploads = operation({
  name: "identity.listUploads",
  summary: "Lists your unfinished uploads.",
  kind: "read",
  input: z.strictObject({}),
  output: z.object({ items: z.array(UnfinishedUpload) }),
  policy: signedInPerson,
  underView: "closed",
  examples: [{ summary: "My unfinished uploads", input: {} }],
  prepare: ({ actor, uploads }) => uploads.unfinishedUploads(actorKey(actor)),
  async handle({ facts }) {
    const items = facts.map(({ id, fileName, bytesExpected, bytesReceived, expiresAt }) => ({
      id,
      fileName,
      bytesReceived,
      expiresAt,
      bytes: bytesExpected,
    }));
    return { items };
  },
});
