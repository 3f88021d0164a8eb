/**
 * Notices when someone who writes to the school is in distress. Patterns are the floor, and a classifier finds what is
 * only hinted at or said in another language. See docs/operate/tutor-rules.md for what it can and can't notice.
 */
import { tameText } from "#base/folding.ts";
import { createClassifier, type TextEmbedder } from "../classifier/classifier.ts";
import { charactersMax } from "../classifier/features.ts";
import { noEmbedder } from "../embedder/port.ts";
import { type Distress, distressByPattern } from "./patterns.ts";

export interface DistressCheck {
  /** Null if the text is fine, as far as we can tell. */
  readonly distress: Distress | null;
  /** The part that was nearly taken for distress, and is worth a second opinion. */
  readonly doubtful: string | null;
}

export const distressClassifier = createClassifier(new URL("./distress.examples.txt", import.meta.url), [
  "crisis",
  "struggling",
  "fine",
]);

/** Probabilities of distress. We chose them by cross-validation on the examples. */
const thresholds = { noticed: 0.55, doubtful: 0.15 };
/** How many parts of one text are embedded, at about 10 ms each. */
const embeddedPartsMax = 4;
/** Fewer characters say too little. Four are a whole sentence in Chinese, which has three bytes for each. */
const partBytesMin = 9;
const sentences = new Intl.Segmenter(undefined, { granularity: "sentence" });

/** Never fails: without a working embedder, it goes by patterns and spelling. */
export async function checkDistress(given: string, embedder: TextEmbedder): Promise<DistressCheck> {
  const text = tameText(given);
  const byPattern = distressByPattern(text);
  if (byPattern === "crisis") return { distress: byPattern, doubtful: null };
  const candidates = partsOf(text);
  const parts =
    candidates.length <= embeddedPartsMax
      ? candidates
      : (await mostAlarmingFirst(candidates, noEmbedder)).slice(0, embeddedPartsMax).map(({ part }) => part);
  const [worst] = await mostAlarmingFirst(parts, embedder);
  if (worst === undefined) return { distress: byPattern, doubtful: null };
  if (worst.probability >= thresholds.noticed) return { distress: worst.distress, doubtful: null };
  const isDoubtful = byPattern === null && worst.probability >= thresholds.doubtful;
  return { distress: byPattern, doubtful: isDoubtful ? worst.part : null };
}

/** The whole text and each sentence, because one sentence about oneself gets lost in a long question. */
function partsOf(text: string): string[] {
  const each = [...sentences.segment(text)].map(({ segment }) => segment.trim());
  const chunks = each.flatMap((sentence) => sentence.match(new RegExp(`.{1,${charactersMax}}`, "gsu")) ?? []);
  const parts = text.length <= charactersMax ? [text.trim(), ...chunks] : chunks;
  return [...new Set(parts)].filter((part) => Buffer.byteLength(part) >= partBytesMin);
}

async function mostAlarmingFirst(parts: readonly string[], embedder: TextEmbedder) {
  const results = await distressClassifier.classify(embedder, parts);
  return results
    .map(({ crisis, struggling }, at) => ({
      part: parts[at] ?? "",
      probability: crisis + struggling,
      // In doubt, the reply with the emergency number does less harm than the one without.
      distress: 2 * crisis >= struggling ? ("crisis" as const) : ("struggling" as const),
    }))
    .sort((one, other) => other.probability - one.probability);
}
