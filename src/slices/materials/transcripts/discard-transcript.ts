import { z } from "zod";
import { changesMaterial } from "../policy.ts";
import { materialIdField } from "../schema.ts";
import { operation } from "../tables.ts";
import { dropTranscript } from "./transcripts.ts";

/** Published captions stay. It's safe to repeat. */
export const discardTranscript = operation({
  name: "materials.discardTranscript",
  summary: "Stops transcribing an audio or video file, and deletes its draft captions.",
  kind: "command",
  input: z.strictObject({ materialId: materialIdField }),
  output: z.object({}),
  policy: changesMaterial,
  async handle({ tx, input }) {
    await dropTranscript(tx, input.materialId);
    return {};
  },
});
