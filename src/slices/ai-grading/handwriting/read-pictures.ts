/** Sends the pictures of one answer at a time to the chat model, if its student allows that. */
import { buffer } from "node:stream/consumers";
import type { GradableAnswer, GradableTask } from "#contributions/gradable.ts";
import { ModelFailure } from "#engines/language-models/port.ts";
import type { GradingTask } from "../grader/task.ts";
import { chatFor, type Run, StepStopped } from "../steps/run.ts";
import { type Transcript, transcribe, withoutText } from "./transcribe.ts";
import { handwritingTrial } from "./trial.ts";

type Written = GradableAnswer & Awaited<ReturnType<GradableTask["contentOf"]>>;

const picturesMax = 6;
/** Providers take 5 MB in Base64. */
const pictureBytesMax = 3_750_000;

/** Stops the step if there is no model that reads handwriting. */
export async function pictureReader(run: Run, task: GradingTask) {
  const model = await chatFor(run, { isHandwritten: true, ability: handwritingTrial.trial.ability });
  // An admin can turn images off after the test. The model would then make up an answer.
  if (!model.chat.seesSlides) throw new StepStopped("failed_test");
  return async (entry: Written): Promise<Transcript> => {
    const { files, isPartial } = entry;
    if (isPartial) return withoutText("partial");
    if (files.length === 0) return withoutText("empty");
    if (files.length > picturesMax || files.some(({ bytes }) => bytes > pictureBytesMax))
      return withoutText("too_long");
    const isAllowed = async () => (await model.allowed([{ entry }])).length > 0;
    // Without the student's consent, we report the same concern as for an unusable reply. A separate one would single the student out.
    if (!(await isAllowed())) return withoutText("not_read");
    const images = [];
    for (const { sha256, mediaType } of files)
      images.push({
        mediaType,
        base64: (await buffer(await run.services.blobs.open(sha256))).toString("base64"),
      });
    try {
      return await transcribe({ chat: model.chatAbout([{ entry }]), signal: run.signal }, task, images);
    } catch (error) {
      const isRefused = error instanceof ModelFailure && error.kind === "not_allowed";
      if (isRefused && !(await isAllowed())) return withoutText("not_read");
      throw error;
    }
  };
}
