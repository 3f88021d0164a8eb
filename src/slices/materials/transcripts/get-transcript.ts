import { z } from "zod";
import { jobAbout, jobField } from "#kernel/jobs/progress.ts";
import { changedBy } from "#slices/courses/api.ts";
import { transcriptionOffer } from "#slices/language-models/api.ts";
import { changesMaterial } from "../policy.ts";
import { materialIdField } from "../schema.ts";
import { operation } from "../tables.ts";
import { Transcript } from "./schema.ts";
import { shownTranscript, transcribeType, transcriptOf } from "./transcripts.ts";

/** Only for people who teach. Students get captions once they are published. */
export const getTranscript = operation({
  name: "materials.getTranscript",
  summary: "Shows the draft captions of an audio or video file, or how far they are.",
  kind: "read",
  input: z.strictObject({ materialId: materialIdField }),
  output: z.object({
    server: z.enum(["school", "hosted", "not_set_up", "refused"]).meta({
      id: "TranscriptionOffer",
      description: "Where it would be transcribed for you, or why nowhere.",
    }),
    transcript: Transcript.nullable(),
    job: jobField,
  }),
  policy: changesMaterial,
  async handle({ db, actor, found: { row } }) {
    const transcript = await transcriptOf(db, row);
    return {
      server: await transcriptionOffer(db, changedBy(actor)),
      transcript: transcript === undefined ? null : shownTranscript(transcript),
      job: transcript?.state === "running" ? await jobAbout(db, [transcribeType], transcript.id) : null,
    };
  },
});
