/** Makes a flashcard and a question from each key term, in the words of the course and without a chat model. */
import { hash } from "node:crypto";
import { setImmediate } from "node:timers/promises";
import { seededRandom } from "#base/random.ts";
import { type Embedder, noEmbedder } from "#engines/embedder/port.ts";
import { isGoodCard } from "#engines/guide/card-checks.ts";
import { keyTermsOf } from "#engines/guide/key-terms.ts";
import { type SlideTerm, withSlideTerms } from "#engines/guide/slide-terms.ts";
import { hasKey, termKey } from "#engines/guide/usage.ts";
import { capitalized } from "#engines/text-analysis/statements.ts";
import { plainInlineText } from "#shared/text/plain-text.ts";
import { contentOfQuestion, excerptOf, termAsker, withOptions } from "#slices/question-bank/api.ts";
import type { IndexedPassage } from "#slices/search/api.ts";
import { type TermStatus, termsMax } from "../schema.ts";
import type { PracticeExtractsTable, PracticeTermsTable } from "../tables.ts";

export type NewExtract = Omit<PracticeExtractsTable, "course_id" | "position">;

type FoundTerm = SlideTerm<IndexedPassage>;

interface DecidedTerm extends FoundTerm {
  readonly id: string;
  readonly status: TermStatus;
  readonly skillId: string;
}

const idOf = (kind: NewExtract["kind"], text: string) =>
  hash("sha256", `${kind}:${text.toLowerCase()}`).slice(0, 32);

/** The id of a term's card. */
export const termIdOf = (term: string): string => idOf("card", plainInlineText(term));

/**
 * All that the job makes from the passages of a course, so `npm run eval -- --study` measures this very code. The same
 * passages and decisions always give the same extracts.
 */
export async function makeExtracts(
  decisions: readonly PracticeTermsTable[],
  tools: {
    readonly passages: readonly IndexedPassage[];
    readonly embedder: Embedder;
    readonly signal: AbortSignal;
  },
): Promise<NewExtract[]> {
  const found = await withSlideTerms(await keyTermsOf(tools.passages, "file"), tools.passages);
  const best = new Set(
    found
      .toSorted((one, other) => Number(other.isCertain) - Number(one.isCertain) || other.score - one.score)
      .slice(0, termsMax),
  );
  const terms = withDecisions(
    found.filter((term) => best.has(term)),
    decisions,
    new Set(tools.passages.map(({ sourceId }) => sourceId)),
  );
  const written = decisions.filter(({ decision }) => decision === "written");
  const placed = new Set(terms.flatMap(({ id, status }) => (status === "approved" ? id : [])));
  terms.push(...written.filter(({ id }) => !placed.has(id)).map(ownTerm));
  const ids = new Map(terms.map(({ term, id }) => [term, id]));
  const ask = await termAsker(
    terms.filter(({ isCertain }) => isCertain),
    tools,
  );
  // Instructors see a question before they keep its term. It gets its final options once they have.
  const asKept = new Map(terms.map((term) => [term, { ...term, isCertain: true }]));
  const preview = await termAsker([...asKept.values()], { ...tools, embedder: noEmbedder });
  const extracts: NewExtract[] = [];
  for (const term of terms) {
    await setImmediate();
    tools.signal.throwIfAborted();
    const { id, status, quote, heading, passage } = term;
    const shared = {
      material_id: passage.sourceId,
      term_id: id,
      skill_id: term.skillId,
      status,
      quote,
      heading,
      place: passage.place,
    };
    extracts.push({
      ...shared,
      id,
      kind: "card",
      prompt: plainInlineText(capitalized(term.term)),
      content: term.definition,
      question: null,
    });
    // No question may bring back a wording that an instructor has replaced.
    if (status !== "approved" && written.some((row) => row.id === id)) continue;
    if (term.isDefinedBySlide) continue;
    const question = await (term.isCertain ? ask(term) : preview(asKept.get(term) ?? term));
    const wording = question && withOptions(question);
    if (question === null || wording === null) continue;
    const rivals = question.rivals.flatMap((rival) => {
      const term = ids.get(rival.term);
      return term === undefined ? [] : { ...rival, term };
    });
    extracts.push({
      ...shared,
      id: idOf("question", `${question.text}\n${question.key}`),
      kind: "question",
      // Every question waits for an instructor's approval, because a course rarely has enough terms that make plausible wrong options.
      status: status === "automatic" ? "suggested" : status,
      prompt: excerptOf(contentOfQuestion({ ...wording, explanation: "" }, seededRandom(1))),
      content: "",
      question: { ...question, rivals },
    });
  }
  return extracts;
}

/**
 * The terms of the materials, as instructors have approved or reworded them. What was written for one of `materialIds`
 * stays there, so that it's shown and hidden with that material.
 */
export function withDecisions(
  found: readonly FoundTerm[],
  decisions: readonly PracticeTermsTable[],
  materialIds: ReadonlySet<string> = new Set(),
): DecidedTerm[] {
  const byId = new Map(decisions.map((row) => [row.id, row]));
  // Another file or version may have the term in the plural.
  const ids = new Map(decisions.map(({ id, term }) => [termKey(term), id]));
  return found.map((term) => {
    const id = ids.get(termKey(term.term)) ?? termIdOf(term.term);
    ids.set(termKey(term.term), id);
    const decided = byId.get(id);
    const isElsewhere =
      decided?.decision === "written" &&
      decided.material_id !== term.passage.sourceId &&
      materialIds.has(decided.material_id);
    const row = isElsewhere ? undefined : decided;
    const { isDefinedBySlide: _, ...worded } = term;
    if (row?.decision === "written") return { ...worded, ...asWritten(row) };
    const unreviewed = term.isCertain && isGoodCard(term) ? "automatic" : "suggested";
    const status = row?.definition === term.definition ? "approved" : unreviewed;
    return { ...term, id, status, isCertain: term.isCertain || status === "approved", skillId: "" };
  });
}

function asWritten({ id, term, definition, skill_id: skillId }: PracticeTermsTable) {
  const meaning = hasKey(termKey(definition), termKey(term)) ? null : definition.replace(/\.$/, "");
  return { id, term, definition, meaning, skillId, status: "approved", isCertain: true } as const;
}

/** A term that has only its stored row: an instructor added it, or its sentence is no longer in the material. */
function ownTerm(row: PracticeTermsTable): DecidedTerm {
  const { material_id: sourceId, heading } = row;
  const passage = { sourceId, heading, title: "", place: "", text: "", markdown: "" };
  return { ...asWritten(row), passage, heading, alias: null, quote: "", score: 0, sign: "glossary" };
}
