/** The lookup that searches the course. If the gate isn't sure of the results, it tries other words and checks the evidence. */
import { z } from "zod";
import type { Passage } from "#slices/search/api.ts";
import type { Answering } from "../explanation/answering.ts";
import { reranked, sufficiencyOf } from "../explanation/assess.ts";
import { hypotheticalAnswer, merged, stepBackQuestion, subQuestions } from "../explanation/expand.ts";
import { orElse } from "../explanation/request.ts";
import { questionText, requireReadable } from "../explanation/sources.ts";
import type { Chunks } from "../pipeline/chunks.ts";
import type { SwitchName } from "../pipeline/stage-names.ts";
import { traced } from "../pipeline/trace.ts";
import { gate } from "../quotation/gate.ts";
import { found, lookup } from "./lookup.ts";

const candidatesMax = 10;
const resultsMax = 6;
/** The start of a passage is enough to rank it. */
const rankedCharactersMax = 700;
const findings = { yes: "enough to answer", partly: "enough for a part", no: "not enough" };

export const search = lookup({
  name: "search",
  description:
    "Searches the materials, announcements and instructors' answers, for what you haven't been given.",
  input: z.object({
    question: z
      .string()
      .min(1)
      .max(300)
      .meta({ description: "A complete question, in the language of the course." }),
  }),
  async *run({ question }, lesson) {
    const { model, tools, desk, switches, done } = lesson;
    const retrieved = await tools.retrieve(question, candidatesMax);
    // Expanding costs up to five calls, so an answer only does it once.
    if (gate(retrieved, question) === "answer" || done.has("expansion"))
      return found(retrieved.passages.slice(0, resultsMax), lesson);
    done.add("expansion");
    const candidates = yield* expanded(lesson, question, retrieved.passages);
    await requireReadable(candidates, tools);
    const best = (yield* inBestOrder(lesson, question, candidates)).slice(0, resultsMax);
    const finding = found(best, lesson);
    if (!switches.judge_evidence || best.length === 0) return finding;
    const assess = async () =>
      findings[await sufficiencyOf(model, { sources: desk.textOf(desk.add(best)), question })];
    const evidence = yield* orElse("not checked", traced(tools, "judge_evidence", assess, String));
    return { ...finding, result: `${finding.result} (${evidence})` };
  },
});

/** The passages merged with those for the question in other words. */
async function* expanded(
  { model, tools, options: { courseTitle }, switches }: Answering,
  question: string,
  passages: readonly Passage[],
): Chunks<Passage[]> {
  async function* stage(name: SwitchName, work: () => Promise<string[]>): Chunks<string[]> {
    return switches[name] ? yield* orElse([], traced(tools, name, work)) : [];
  }
  const drafts = yield* stage("hyde", async () => [await hypotheticalAnswer(model, question, courseTitle)]);
  const general = yield* stage("step_back", async () => [
    await stepBackQuestion(model, question, courseTitle),
  ]);
  const parts = yield* stage("sub_questions", () => subQuestions(model, question));
  async function merge(): Promise<Passage[]> {
    const searches = await Promise.all([
      ...drafts.map((draft) => tools.retrieve(question, candidatesMax, draft)),
      ...[...general, ...parts].map((each) => tools.retrieve(each, candidatesMax)),
    ]);
    return merged([...searches.map((each) => each.passages), passages]).slice(0, candidatesMax);
  }
  return yield* traced(tools, "merge", merge, ({ length }) => `${length} passages`);
}

async function* inBestOrder(
  { model, tools, switches }: Answering,
  question: string,
  passages: Passage[],
): Chunks<Passage[]> {
  if (!switches.rerank || passages.length < 2) return passages;
  const texts = passages.map(({ text }) =>
    questionText(text.slice(0, rankedCharactersMax)).replaceAll("\n", " "),
  );
  const describe = (order: number[]) => order.map((at) => at + 1).join(", ");
  const rerank = () => reranked(model, question, texts);
  const order = yield* orElse([...passages.keys()], traced(tools, "rerank", rerank, describe));
  return order.flatMap((at) => passages[at] ?? []);
}
