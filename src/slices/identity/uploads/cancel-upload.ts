import { z } from "zod";
import { actorKey } from "#kernel/declare/actor.ts";
import { denyNotFound, refusalOfDecision } from "#kernel/declare/policy.ts";
import { signedInPerson } from "../policy.ts";
import { idField } from "../schema.ts";
import { operation } from "../tables.ts";

/** Cancels an upload. Uploads aren't stored in rows, so this happens before the transaction and is safe to repeat. */
export const cancelUpload = operation({
  name: "identity.cancelUpload",
  summary: "Cancels one of your uploads and deletes what has arrived.",
  kind: "command",
  input: z.strictObject({ uploadId: idField }),
  output: z.object({}),
  policy: signedInPerson,
  async prepare({ input, actor, services }) {
    const upload = await services.blobs.upload(input.uploadId);
    if (upload === null || upload.owner !== actorKey(actor) || upload.finished !== null)
      throw refusalOfDecision(denyNotFound("unfinished upload"));
    await services.blobs.interruptUpload(upload.id);
    await services.blobs.abandonUpload(upload.id);
  },
  handle: async () => ({}),
});
