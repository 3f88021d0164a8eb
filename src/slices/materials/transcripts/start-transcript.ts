import { z } from "zod";
import { Refusal } from "#kernel/declare/errors.ts";
import { changedBy } from "#slices/courses/api.ts";
import { transcriptionOffer } from "#slices/language-models/api.ts";
import { isRecording } from "../captions/captions.ts";
import { requireThere } from "../material/materials.ts";
import { changesMaterial } from "../policy.ts";
import { materialIdField } from "../schema.ts";
import { operation } from "../tables.ts";
import { languageField, Transcript, termsLengthMax } from "./schema.ts";
import { beginTranscript, shownTranscript } from "./transcripts.ts";

/** Replaces an earlier draft. Published captions stay until the new draft is published. */
export const startTranscript = operation({
  name: "materials.startTranscript",
  summary: "Has the school's transcription server draft captions for an audio or video file.",
  kind: "command",
  input: z.strictObject({
    materialId: materialIdField,
    language: languageField.optional(),
    terms: z.string().max(termsLengthMax).default("").meta({
      description: "Names and terms to listen for, separated by commas. Those of the course are added.",
    }),
  }),
  output: Transcript,
  policy: changesMaterial,
  refusals: {
    not_a_recording: "failed_precondition",
    material_removed: "failed_precondition",
    no_transcription: "failed_precondition",
  },
  async handle(context) {
    const { tx, actor, input } = context;
    const { row } = context.found;
    requireThere(row);
    if (!isRecording(row.media_type))
      throw new Refusal("not_a_recording", "You can only add captions to audio and video files.");
    const offer = await transcriptionOffer(tx, changedBy(actor));
    if (offer === "not_set_up")
      throw new Refusal("no_transcription", "The school has no transcription server. An admin can add one.");
    if (offer === "refused")
      throw new Refusal("no_transcription", "Your AI settings or the school's don't allow this server.");
    const options = { language: input.language ?? "", terms: input.terms, allowsHosted: offer === "hosted" };
    return shownTranscript(await beginTranscript(context, row, options));
  },
});
