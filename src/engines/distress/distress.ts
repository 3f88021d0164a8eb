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
/** With equal weights, any German sentence with "ich" resembles distress, above all to an English embedding model. */
const weights = { embedding: 0.4, usesIdf: true };
export const distressClassifier = createClassifier(
  distressExamples,
  ["crisis", "struggling", "fine"],
  [],
  weights,
);

/** Probabilities of distress. We chose them on the tuning courses and `eval/sets/distress-*`, except `distress-questions-held-out.jsonl`. */
const thresholds = { sure: 0.7, likely: 0.45, withSpelling: 0.5, suspected: 0.2, doubtful: 0.15 };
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
  if (worst === undefined || worst.probability < thresholds.doubtful)
    return { distress: byPattern, isSuspected: false, doubtful: null };
  // The embedding decides alone if it's very sure, or fairly sure of a long text. Otherwise the spelling must agree.
  const [bySpelling] = await mostAlarmingFirst(candidates, text, noEmbedder);
  const mean = (worst.probability + (bySpelling?.probability ?? 0)) / 2;
  const enough = wordCount(text) > shortWordsMax ? thresholds.likely : thresholds.sure;
  const distress =
    worst.probability >= enough || mean >= thresholds.withSpelling ? worst.distress : byPattern;
  if (distress !== null) return { distress, isSuspected: false, doubtful: null };
  return { distress, isSuspected: mean >= thresholds.suspected, doubtful: worst.part };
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
