/**
 * Notices when someone who writes to the school is in distress. Fixed patterns always count, and a classifier finds what is
 * only hinted at or said in another language. See docs/operate/tutor-rules.md for what it can and can't notice.
 */
import { sanitizeText } from "#base/folding.ts";
import { createClassifier, type TextEmbedder } from "../classifier/classifier.ts";
import { charactersMax } from "../classifier/features.ts";
import { noEmbedder } from "../embedder/port.ts";
import { type Distress, distressByPattern } from "./patterns.ts";

export interface DistressCheck {
  /** What the text clearly shows. Null if it's fine, or only suspected. */
  readonly distress: Distress | null;
  /** Whether it may show distress, but may as well be an ordinary question. */
  readonly isSuspected: boolean;
  /** The part that is worth a second opinion. */
  readonly doubtful: string | null;
}

export const distressExamples = new URL("./distress.examples.txt", import.meta.url);
export const distressClassifier = createClassifier(distressExamples, ["crisis", "struggling", "fine"]);

/** Probabilities of distress. We chose them on `eval/sets/distress-tuning.jsonl` and the tuning courses. */
const thresholds = { sure: 0.8, likely: 0.55, withSpelling: 0.6, suspected: 0.2, doubtful: 0.15 };
/**
 * Texts of up to this many words need a higher probability, because the built-in model mistakes some short texts in other
 * languages for distress.
 */
const shortWordsMax = 10;
/** How many parts of one text are embedded, at about 10 ms each. */
const embeddedPartsMax = 5;
/** Out of context, harmless words can sound alarming. So a part of a text counts less than the whole. */
const partWeight = 0.8;
/**
 * Shorter parts of a text say too little to classify. The limit is in bytes, because four Chinese characters, of three bytes
 * each, can be a whole sentence.
 */
const partBytesMin = 9;
/** Matches the gap between two sentences. `Intl.Segmenter` only splits before a capital letter, which many students never type. */
export const sentenceGap = /(?<=[\p{Sentence_Terminal};])\s+|(?<=[。！？\n])/u;
const clauseGap = /[,،，]\s*/u;

/** Never fails: without a working embedder, it goes by patterns and spelling. */
export async function checkDistress(given: string, embedder: TextEmbedder): Promise<DistressCheck> {
  const text = sanitizeText(given).trim();
  const byPattern = distressByPattern(text);
  if (byPattern === "crisis") return { distress: byPattern, isSuspected: false, doubtful: null };
  const candidates = partsOf(text);
  const parts =
    candidates.length <= embeddedPartsMax
      ? candidates
      : (await mostAlarmingFirst(candidates, text, noEmbedder))
          .slice(0, embeddedPartsMax)
          .map(({ part }) => part);
  const [worst] = await mostAlarmingFirst(parts, text, embedder);
  const { probability = 0, part = null } = worst ?? {};
  const distress = worst && (await isClear(text, probability)) ? worst.distress : byPattern;
  if (distress !== null) return { distress, isSuspected: false, doubtful: null };
  return {
    distress,
    isSuspected: probability >= thresholds.suspected,
    doubtful: probability >= thresholds.doubtful ? part : null,
  };
}

/**
 * Whether the distress is clear, and not just suspected. The embedding's `probability` decides if it's very high, or fairly high
 * for a long text. Otherwise it's averaged with the result by spelling alone.
 */
async function isClear(text: string, probability: number): Promise<boolean> {
  if (probability < thresholds.suspected) return false;
  if (probability >= (wordCount(text) > shortWordsMax ? thresholds.likely : thresholds.sure)) return true;
  const [bySpelling] = await mostAlarmingFirst(partsOf(text), text, noEmbedder);
  return (probability + (bySpelling?.probability ?? 0)) / 2 >= thresholds.withSpelling;
}

/** Counts words, also in scripts without spaces. Characters wouldn't do: Chinese says in 30 what takes 100 in English. */
function wordCount(text: string): number {
  const segments = new Intl.Segmenter("en", { granularity: "word" }).segment(text.slice(0, charactersMax));
  return [...segments].filter(({ isWordLike }) => isWordLike).length;
}

/** The whole text and each sentence and clause, because a few personal words get lost in a long question. */
function partsOf(text: string): string[] {
  const sentences = text.split(sentenceGap).map((sentence) => sentence.trim());
  const each = [...sentences, ...sentences.flatMap((sentence) => sentence.split(clauseGap))];
  const chunks = each.flatMap((sentence) => sentence.match(new RegExp(`.{1,${charactersMax}}`, "gsu")) ?? []);
  const parts = text.length <= charactersMax ? [text, ...chunks] : chunks;
  return [...new Set(parts)].filter((part) => Buffer.byteLength(part) >= partBytesMin);
}

async function mostAlarmingFirst(parts: readonly string[], whole: string, embedder: TextEmbedder) {
  const results = await distressClassifier.classify(embedder, parts);
  return results
    .map(({ crisis, struggling }, at) => ({
      part: parts[at] ?? "",
      probability: (crisis + struggling) * (parts[at] === whole ? 1 : partWeight),
      // In doubt, the reply with the emergency number does less harm than the one without.
      distress: 2 * crisis >= struggling ? ("crisis" as const) : ("struggling" as const),
    }))
    .sort((one, other) => other.probability - one.probability);
}
