/**
 * Makes any embedding model behave like the built-in one: the same scale, matching relevance thresholds (the gate), and an
 * English dictionary.
 */
import { hash } from "node:crypto";
import { mkdir, readFile, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { z } from "zod";
import { isEnglishWord } from "./built-in.ts";
import { type Calibration, calibrate, centered } from "./calibration.ts";
import type { Embedder, EmbeddingModel } from "./port.ts";
import { isSameModel, probeText } from "./same-model.ts";

const unusable =
  "This model doesn't find the answers to simple questions. Check that it's an embedding model.";

const Saved = z.object({
  probe: z.array(z.number()),
  center: z.array(z.number()),
  gate: z.object({ answer: z.number(), closest: z.number() }),
  isEnglishOnly: z.boolean(),
  isUsable: z.boolean(),
});
type Measured = Calibration & { readonly probe: readonly number[] };

/**
 * The model is measured once, in the background, and the result is kept in `folder`. Until then, `model()` is null and
 * people go on with words alone. Only `embed(…, "index")` waits.
 */
export function withCalibration(embedder: Embedder, folder: string): Embedder {
  let ready: { readonly model: EmbeddingModel; readonly measured: Measured } | null = null;
  let measuring: Promise<void> | null = null;

  async function measure(model: EmbeddingModel): Promise<void> {
    const measured = await savedOrMeasured(embedder, join(folder, `${hash("sha256", model.id)}.json`));
    if (measured === null) return;
    // Vectors can only be compared if they have the same center.
    const id = `${model.id} ${hash("sha256", JSON.stringify([measured.probe, measured.center]))}`;
    ready = { measured, model: { ...model, id, gate: measured.gate, isEnglishOnly: measured.isEnglishOnly } };
  }

  /** Starts measuring if that is needed. */
  async function current(): Promise<typeof ready> {
    const model = await embedder.model();
    // Forget the calibration after a failure, because a different model may answer afterward.
    if (model === null) ready = null;
    else if (ready === null) measuring ??= measure(model).finally(() => (measuring = null));
    return ready?.measured.isUsable ? ready : null;
  }

  return {
    model: async () => (await current())?.model ?? null,
    async embed(texts, use) {
      if (use === "index" && (await current()) === null) await measuring;
      const center = (await current())?.measured.center;
      const vectors = center === undefined ? null : await embedder.embed(texts, use);
      if (center !== undefined && vectors !== null) return vectors.map((vector) => centered(vector, center));
      // Check the model now, so that its failure is noticed even if no one else calls during the pause before it's tried again.
      await current();
      return null;
    },
    async knownWords(words) {
      const own = (await embedder.knownWords(words)) ?? [];
      return words.filter((word) => own.includes(word) || isEnglishWord(word));
    },
    async status() {
      const status = await embedder.status();
      return ready?.measured.isUsable === false ? { ...status, problem: unusable } : status;
    },
    close: () => embedder.close(),
  };
}

async function savedOrMeasured(embedder: Embedder, path: string): Promise<Measured | null> {
  const [probe] = (await embedder.embed([probeText], "index")) ?? [];
  if (probe === undefined) return null;
  const saved = await readFile(path, "utf8")
    .then((text) => Saved.parse(JSON.parse(text)))
    .catch(() => null);
  if (saved !== null && isSameModel(probe, Float32Array.from(saved.probe))) return saved;
  const calibration = await calibrate(embedder);
  if (calibration === null) return null;
  const measured = { ...calibration, probe: [...probe] };
  // If the disk is full, the model is measured again at the next start.
  await mkdir(join(path, ".."), { recursive: true })
    .then(() => writeFile(path, JSON.stringify(measured)))
    .catch(() => {});
  return measured;
}
