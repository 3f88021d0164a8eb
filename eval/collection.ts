/** Retrieval on a test collection in the layout of BEIR (Thakur and others, 2021). */
import { basename, join } from "node:path";
import { z } from "zod";
import type { Embedder } from "#engines/embedder/port.ts";
import { openCourse } from "./course.ts";
import { mean, ndcg, type Report, table } from "./figures.ts";
import { BadInput, readJsonLines, readText } from "./inputs.ts";
import { typed, type Variant } from "./variants.ts";

const Row = z.object({
  _id: z.union([z.string(), z.number()]).transform(String),
  title: z.string().nullish(),
  text: z.string(),
});
/** A long document has several passages, and 100 different documents are needed. */
const passagesMax = 250;

export async function evaluateCollection(
  folder: string,
  embedder: Embedder,
  variants: readonly Variant[],
): Promise<Report> {
  const corpus = await readJsonLines(join(folder, "corpus.jsonl"), Row);
  const judgments = await readJudgments(join(folder, "qrels/test.tsv"));
  const questions = (await readJsonLines(join(folder, "queries.jsonl"), Row)).flatMap(({ _id, text }) => {
    const gains = judgments.get(_id);
    return gains === undefined ? [] : [{ text, gains }];
  });
  if (questions.length === 0) throw new BadInput("qrels/test.tsv names no question of queries.jsonl.");
  const documents = corpus.map(({ _id, title, text }) => ({
    id: _id,
    title: title ?? "",
    entries: [{ place: "", title: "", heading: "", body: text.trim() || (title ?? "") }],
  }));
  await using course = await openCourse(basename(folder), documents, embedder);
  const rows = [];
  for (const variant of variants) {
    const results = [];
    for (const { text, gains } of questions) {
      const { passages } = await course.tools(variant).retrieve(typed(text, variant), passagesMax);
      const ranked = [...new Set(passages.map(({ sourceId }) => sourceId))].slice(0, 100);
      results.push({
        gain: ndcg(ranked, gains, 10),
        recall: ranked.filter((id) => gains.has(id)).length / gains.size,
      });
    }
    rows.push({
      retrieval: variant.name,
      ndcg10: mean(results.map(({ gain }) => gain)),
      recall100: mean(results.map(({ recall }) => recall)),
    });
  }
  return {
    json: { ndcg10: rows[0]?.ndcg10, recall100: rows[0]?.recall100 },
    text: `## ${basename(folder)}: ${corpus.length} documents, ${questions.length} questions\n\n${table(rows)}`,
  };
}

/** For each question, its relevant documents and how relevant they are. */
async function readJudgments(file: string): Promise<Map<string, Map<string, number>>> {
  const judgments = new Map<string, Map<string, number>>();
  for (const [at, line] of (await readText(file)).split("\n").entries()) {
    const [question = "", document = "", score] = line.trim().split("\t");
    const gain = Number(score);
    if (Number.isNaN(gain) && at > 0 && question !== "")
      throw new BadInput(
        `${file}, line ${at + 1}: expected a question, a document and a score, separated by tabs.`,
      );
    if (gain > 0) judgments.set(question, (judgments.get(question) ?? new Map()).set(document, gain));
  }
  return judgments;
}
