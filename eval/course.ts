/** A course without a school around it: the product's index, ranking and pipeline over some documents. */

import { mkdtemp, rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { systemClock } from "#base/clock.ts";
import { distressClassifier } from "#engines/distress/distress.ts";
import type { Embedder } from "#engines/embedder/port.ts";
import { noReranker, type Reranker } from "#engines/reranker/port.ts";
import { openTextIndex } from "#engines/text-index/open.ts";
import type { IndexEntry } from "#engines/text-index/port.ts";
import type { Language } from "#shared/languages.ts";
import { placeAddress } from "#shared/place-address.ts";
import { wholeAnswer } from "#shared/whole-answer.ts";
import {
  embedNext,
  neighborsOf,
  passagesInOrder,
  rankPassages,
  type SearchEngines,
} from "#slices/search/api.ts";
import { answer } from "#slices/tutor/answer.ts";
import { intentClassifier } from "#slices/tutor/intents/intent.ts";
import type { WholeAnswer } from "#slices/tutor/pipeline/chunks.ts";
import type { AnswerOptions, Tools } from "#slices/tutor/pipeline/tools.ts";
import { asShipped, type Variant } from "./variants.ts";

export interface Document {
  readonly id: string;
  readonly title: string;
  /** Without it, a material. */
  readonly kind?: string;
  /** The title of its module. */
  readonly module?: string | undefined;
  readonly entries: readonly IndexEntry[];
}

export interface Course extends AsyncDisposable {
  readonly documents: readonly Document[];
  readonly engines: SearchEngines;
  tools(variant?: Variant): Tools;
  ask(question: string, variant?: Variant, options?: Partial<AnswerOptions>): Promise<WholeAnswer>;
}

/** Indexes the documents in a temporary folder, and waits for their vectors. */
export async function openCourse(
  courseTitle: string,
  documents: readonly Document[],
  embedder: Embedder,
  language: Language = "en",
  reranker: Reranker = noReranker,
): Promise<Course> {
  const folder = await mkdtemp(join(tmpdir(), "lyceum-eval-"));
  const textIndex = openTextIndex({ folder, questionMsMax: 60_000 });
  const close = async () => {
    await textIndex.close();
    await rm(folder, { recursive: true });
  };
  const engines = { textIndex, embedder };
  const changes = documents.map(({ id, title, kind = "material", entries }) => ({
    change: "replace" as const,
    kind,
    sourceId: id,
    part: "text",
    audiences: ["all"],
    entries: entries.map((entry) => ({ ...entry, title })),
  }));
  try {
    await textIndex.startOver(1);
    await textIndex.apply([{ change: "language", audience: "all", language }, ...changes], 0);
    while (await embedNext(engines));
    await intentClassifier.prepare(embedder);
    await distressClassifier.prepare(embedder);
  } catch (error) {
    await close();
    throw error;
  }
  const sources = changes.map(({ kind, sourceId }) => ({ kind, sourceId }));
  function browse(sourceId: string, limit?: number) {
    const { kind = "material", title = "" } = documents.find(({ id }) => id === sourceId) ?? {};
    return passagesInOrder(engines, { kind, sourceId, versions: [""] }, title, limit);
  }
  const tools = ({ without }: Variant = asShipped): Tools => ({
    clock: systemClock,
    signal: new AbortController().signal,
    embedder,
    reranker,
    retrieve: (question, limit, expansion) =>
      rankPassages(engines, { question, sources, limit, expansion, without }),
    stillReadable: async (passages) => passages,
    neighborsOf: (passage) => neighborsOf(engines, passage),
    pathOf: ({ sourceId, place }, quote) => placeAddress(sourceId, place, quote),
    outline: async () =>
      documents.map(({ id, title, module }) => ({ materialId: id, title, within: module ? [module] : [] })),
    browse,
    topics: async () => documents.slice(0, 3).map(({ title }) => title),
    schoolFacts: async () => ({
      timeZones: { own: "UTC", course: "UTC" },
      language: "en",
      instructors: [],
      work: [],
      total: null,
      paths: { work: "/", grades: "/" },
    }),
  });
  return {
    documents,
    engines,
    tools,
    ask: async (question, variant, options) =>
      wholeAnswer(await Array.fromAsync(answer(question, tools(variant), { courseTitle, ...options }))),
    [Symbol.asyncDispose]: close,
  };
}
