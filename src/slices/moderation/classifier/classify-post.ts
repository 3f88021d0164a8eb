/**
 * Flags abuse, distress and frustration in a post. Each is its own label, because sentiment can't tell "this course is
 * awful" from "you are awful". docs/results.md says how well it works.
 */
import { sanitizeText } from "#base/folding.ts";
import { createClassifier, type TextEmbedder } from "#engines/classifier/classifier.ts";
import { charactersMax } from "#engines/classifier/features.ts";
import { distressExamples, sentenceGap } from "#engines/distress/distress.ts";
import { distressByPattern } from "#engines/distress/patterns.ts";
import { cosine } from "#engines/embedder/port.ts";
import { plainText } from "#shared/text/plain-text.ts";
import { Concern } from "../schema.ts";
import { remembering } from "./remembering.ts";

export interface Flag {
  readonly concern: Concern;
  /** The passage that stood out. */
  readonly text: string;
}

/** What a moderator said about an earlier passage. */
export interface Decision extends Flag {
  readonly isConfirmed: boolean;
}

/** From 0 to 1, by concern. */
type Scores = Record<Concern, number>;

const postClassifier = createClassifier(
  new URL("./posts.examples.txt", import.meta.url),
  [...Concern.options, "fine"],
  // The tutor's examples add hints, other languages, and many harmless texts with alarming words.
  [{ file: distressExamples, labels: { crisis: "distress", struggling: "distress", fine: "fine" } }],
);

/** Chosen on the tuning sets that the report names. */
const thresholds: Scores = { abuse: 0.43, distress: 0.45, frustration: 0.45 };
/** Out of context, harmless words can sound alarming. So a sentence counts less than the whole. */
const sentenceWeight = 0.75;
/** Bounds the work for a long post. Its sentences are then read in groups. */
const passagesMax = 20;
/**
 * Cosine similarities to an earlier passage. A moderator's decision about it starts to count at `from`, and overrules the
 * classifier at `to`.
 */
const similarity = { from: 0.6, to: 0.9 };

/** Waits until the examples are embedded with this model. Otherwise the first posts would be classified by spelling alone. */
export const prepareClassifier = (embedder: TextEmbedder) => postClassifier.prepare(embedder);

/**
 * The flags for a post in Markdown. Frustration is only flagged if nothing worse is. Never fails: without a working
 * embedder, it goes by spelling, and ignores `decisions`.
 */
export async function classifyPost(
  markdown: string,
  model: TextEmbedder,
  decisions: readonly Decision[] = [],
): Promise<Flag[]> {
  const scored = await scorePassages(markdown, model, decisions);
  const flags = Concern.options.flatMap((concern) => {
    const [worst] = scored.toSorted((one, other) => other.scores[concern] - one.scores[concern]);
    return worst !== undefined && worst.scores[concern] >= thresholds[concern]
      ? [{ concern, text: worst.text }]
      : [];
  });
  return flags.length > 1 ? flags.filter(({ concern }) => concern !== "frustration") : flags;
}

/** The flag for a plain statement of a crisis, or null. */
export function crisisIn(markdown: string): Flag | null {
  const text = passagesOf(sanitizeText(plainText(markdown)).trim()).find(
    (each) => distressByPattern(each) === "crisis",
  );
  return text === undefined ? null : { concern: "distress", text };
}

async function scorePassages(markdown: string, model: TextEmbedder, decisions: readonly Decision[]) {
  const whole = sanitizeText(plainText(markdown)).trim();
  const passages = passagesOf(whole);
  const embedder = remembering(model);
  const probabilities = await postClassifier.classify(embedder, passages);
  const correct = await correctionBy(decisions, passages, embedder);
  return passages.map((text, at) => {
    const { abuse = 0, distress = 0, frustration = 0 } = probabilities[at] ?? {};
    const weight = text === whole ? 1 : sentenceWeight;
    const scores = correct(at, {
      abuse: weight * abuse,
      distress: weight * distress,
      frustration: weight * frustration,
    });
    return { text, scores: distressByPattern(text) === "crisis" ? { ...scores, distress: 1 } : scores };
  });
}

/** The whole text if it's short, and its sentences, because one cruel sentence gets lost in a long post. */
function passagesOf(text: string): string[] {
  const sentences = text.split(sentenceGap).filter((sentence) => /\p{L}/u.test(sentence));
  const perGroup = Math.ceil(sentences.length / passagesMax);
  const groups = Map.groupBy(sentences, (_sentence, at) => Math.floor(at / perGroup));
  const chunk = new RegExp(`.{1,${charactersMax}}`, "gsu");
  const parts = [...groups.values()].flatMap((group) => group.join(" ").trim().match(chunk) ?? []);
  return [...new Set(parts.length > 0 && text.length <= charactersMax ? [text, ...parts] : parts)];
}

/**
 * Moves the scores of a passage toward what moderators decided about the most similar earlier one (nearest neighbor).
 * Unlike fitting again, this counts immediately, costs nothing for each course, and forgets an undone decision.
 */
async function correctionBy(
  decisions: readonly Decision[],
  passages: readonly string[],
  embedder: TextEmbedder,
) {
  const texts = [...passages, ...decisions.map(({ text }) => text)];
  const vectors = (decisions.length > 0 && (await embedder.embed(texts, "index"))) || [];
  return (at: number, scores: Scores): Scores => {
    const vector = vectors[at];
    if (vector === undefined) return scores;
    const nearestFirst = decisions
      .map((decision, index) => ({
        ...decision,
        cosine: cosine(vector, vectors[passages.length + index] as Float32Array),
      }))
      .sort((one, other) => other.cosine - one.cosine);
    const corrected = { ...scores };
    for (const concern of Concern.options) {
      const nearest = nearestFirst.find((decision) => decision.concern === concern);
      if (nearest === undefined || nearest.cosine < similarity.from) continue;
      const pull = Math.min((nearest.cosine - similarity.from) / (similarity.to - similarity.from), 1);
      corrected[concern] += pull * (Number(nearest.isConfirmed) - scores[concern]);
    }
    return corrected;
  };
}
