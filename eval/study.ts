/** What students would get from some files without review and without a chat model, for a person to rate. */
import type { Embedder } from "#engines/embedder/port.ts";
import { isOrganizational } from "#engines/guide/organizational.ts";
import { bestOfEachTerm } from "#slices/practice/extracts/extracts.ts";
import { makeExtracts, type NewExtract } from "#slices/practice/extracts/make-extracts.ts";
import { sampleOf } from "#slices/practice/extracts/wording.ts";
import { proposeSkills } from "#slices/skills/deriving/propose-skills.ts";
import type { Document } from "./course.ts";
import type { Report } from "./figures.ts";
import { passagesOf } from "./items.ts";

/** Runs the code of the jobs `skills.deriveSkills` and `practice.readMaterials`. */
export async function evaluateStudy(documents: readonly Document[], embedder: Embedder): Promise<Report> {
  const materials = documents.map((document) => {
    const { id: materialId, title, module: moduleId = "" } = document;
    const own = passagesOf(document);
    const passages = isOrganizational(title, own) ? [] : own;
    return { materialId, moduleId, title, edition: "", isDraft: false, passages };
  });
  const passages = materials.flatMap((material) => material.passages);
  const modules = new Map(materials.map(({ moduleId }) => [moduleId, moduleId]));
  const topics = (await proposeSkills(modules, materials, new Set())).map(({ title }) => ({ name: title }));
  const all = await makeExtracts([], { passages, embedder, signal: new AbortController().signal });
  const ofKind = (kind: NewExtract["kind"]) =>
    bestOfEachTerm(all.flatMap((each) => (each.kind === kind ? { ...each, termId: each.term_id } : [])));
  const isShown = ({ status }: NewExtract) => status !== "suggested";
  const sourceOf = ({ material_id: file, place, heading }: NewExtract) => ({ file, place, heading });
  const termIds = new Set(ofKind("card").flatMap((card) => (isShown(card) ? card.id : [])));
  const cards = ofKind("card")
    .filter(isShown)
    .map((card) => ({ term: card.prompt, meaning: card.content, ...sourceOf(card) }));
  const questions = ofKind("question")
    .filter(isShown)
    .flatMap((question) => {
      const sample = sampleOf(question, termIds);
      return sample === null ? [] : { ...sample, ...sourceOf(question) };
    });
  const waitingOf = (kind: NewExtract["kind"]) =>
    ofKind(kind).flatMap((each) => (isShown(each) ? [] : each.prompt));
  const waiting = { cards: waitingOf("card"), questions: waitingOf("question") };
  const lists = {
    Topics: topics.map(({ name }) => name),
    Cards: cards.map(({ term, meaning }) => `${term}: ${meaning}`),
    Questions: questions.map(({ text, key, wrong }) =>
      [`${text.replaceAll(/\s+/g, " ")} **${key}**`, ...wrong].join(" | "),
    ),
    "Cards that wait for an instructor": waiting.cards,
    "Questions that wait": waiting.questions,
  };
  const text = Object.entries(lists).map(([title, lines]) =>
    [`## ${title} (${lines.length})\n`, ...lines].join("\n- "),
  );
  return { json: { topics, cards, questions, waiting }, text: text.join("\n\n") };
}
