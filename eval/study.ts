/** What students would get from some files without review and without a chat model, for a person to rate. */
import type { Embedder } from "#engines/embedder/port.ts";
import { keyTermsOf } from "#engines/guide/key-terms.ts";
import { makeExtracts } from "#slices/practice/extracts/make-extracts.ts";
import { sampleOf } from "#slices/practice/extracts/wording.ts";
import { proposeSkills } from "#slices/skills/deriving/propose-skills.ts";
import type { Document } from "./course.ts";
import type { Report } from "./figures.ts";
import { passagesOf } from "./items.ts";

/** Runs the code of the jobs `skills.deriveSkills` and `practice.readMaterials`. */
export async function evaluateStudy(documents: readonly Document[], embedder: Embedder): Promise<Report> {
  const materials = documents.map((document) => ({
    materialId: document.id,
    moduleId: "",
    title: document.title,
    edition: "",
    isDraft: false,
    passages: passagesOf(document),
  }));
  const passages = materials.flatMap((material) => material.passages);
  const topics = (await proposeSkills(new Map([["", ""]]), materials, new Set())).map(({ title }) => ({
    name: title,
  }));
  const all = await makeExtracts(await keyTermsOf(passages, "file"), [], {
    passages,
    embedder,
    signal: new AbortController().signal,
  });
  const shown = [
    ...Map.groupBy(
      all.filter(({ status }) => status !== "suggested"),
      ({ kind, term_id }) => kind + term_id,
    ).values(),
  ].flatMap((same) => same.slice(0, 1));
  const termIds = new Set(shown.map(({ term_id }) => term_id));
  const cards = shown.flatMap(({ kind, prompt, content }) =>
    kind === "card" ? { term: prompt, meaning: content } : [],
  );
  const questions = shown.flatMap((extract) =>
    extract.kind === "question" ? (sampleOf(extract, termIds) ?? []) : [],
  );
  const lists = {
    Topics: topics.map(({ name }) => name),
    Cards: cards.map(({ term, meaning }) => `${term}: ${meaning}`),
    Questions: questions.map(({ text, key, wrong }) =>
      [`${text.replaceAll(/\s+/g, " ")} **${key}**`, ...wrong].join(" | "),
    ),
  };
  const text = Object.entries(lists).map(([title, lines]) =>
    [`## ${title} (${lines.length})\n`, ...lines].join("\n- "),
  );
  return { json: { topics, cards, questions }, text: text.join("\n\n") };
}
