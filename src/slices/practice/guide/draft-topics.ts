/** Drafts for every topic: the school's model writes them in a job, and an AI assistant gets the list of topics. */

import type { Kysely } from "kysely";
import { z } from "zod";
import { ModelFailure } from "#engines/language-models/port.ts";
import { loadPrompt } from "#engines/language-models/prompts.ts";
import { tagged } from "#engines/language-models/untrusted.ts";
import { hasOtherAddress, sourceTextOf, supportFor } from "#engines/text-analysis/support.ts";
import { Refusal } from "#kernel/declare/errors.ts";
import { FinalFailure, lanes } from "#kernel/declare/job.ts";
import { hasStopped, jobAbout } from "#kernel/jobs/progress.ts";
import { readableMaterials } from "#slices/assistants/api.ts";
import { changedBy, courseIdField, isCourseStaff, isLiveCourse } from "#slices/courses/api.ts";
import { defaultModelOf, modelOffer, modelsForJob } from "#slices/language-models/api.ts";
import type { OutlinedMaterial } from "#slices/materials/api.ts";
import { listMaterialOutline, materialSubject, quoteStudents } from "#slices/materials/api.ts";
import { visibleText } from "#slices/question-bank/api.ts";
import { passagesOfSources } from "#slices/search/api.ts";
import { courseSkills, loadTopicFinder, organizationalMaterials } from "#slices/skills/api.ts";
import { currentExtracts } from "../extracts/extracts.ts";
import type { PracticeTables } from "../tables.ts";
import { job, operation } from "../tables.ts";
import type { SupportedCard } from "./card-drafts.ts";
import { addDrafts, draftTopicsType } from "./card-drafts.ts";
import { wordingFields } from "./save-term.ts";

const cardsPerTopic = 5;
/** About 2,000 words. */
const sourceCharactersMax = 12_000;
const ability = "questions";
const noModel = "No model can write drafts for this course right now.";

const Reply = z.object({
  cards: z.array(z.object({ ...wordingFields, source: z.string().max(1_000) })).max(2 * cardsPerTopic),
});

/** The topics with the terms that students have a card for. */
async function topicsWithTerms(
  db: Kysely<PracticeTables>,
  courseId: string,
  materials: readonly OutlinedMaterial[],
) {
  const cards = await currentExtracts(db, { courseId, materials, kind: "card" });
  const byTopic = Map.groupBy(
    cards.filter(({ status }) => status !== "suggested"),
    ({ skillId }) => skillId,
  );
  const organizational = await organizationalMaterials(db, courseId);
  const isListed = (id: string) =>
    !organizational.has(id) && materials.some(({ materialId }) => materialId === id);
  return (await courseSkills(db, courseId)).flatMap(({ skillId, title, sources }) => {
    const materialIds = [...new Set(sources.map(({ materialId }) => materialId).filter(isListed))];
    return materialIds.length === 0
      ? []
      : { skillId, title, materialIds, terms: (byTopic.get(skillId) ?? []).map(({ prompt }) => prompt) };
  });
}

export const listStudyTopics = operation({
  name: "practice.listStudyTopics",
  summary:
    "Lists the topics of a course with their materials and flashcards, to see where drafts are needed.",
  kind: "read",
  forAssistants: true,
  input: z.strictObject({ courseId: courseIdField }),
  output: z.object({
    topics: z.array(
      z
        .object({ title: z.string(), materialIds: z.array(z.string()), terms: z.array(z.string()) })
        .meta({ id: "TopicToDraft" }),
    ),
  }),
  policy: isCourseStaff,
  handle: async (context) => ({
    topics: await topicsWithTerms(
      context.db,
      context.input.courseId,
      await readableMaterials(context.db, context),
    ),
  }),
});

/** Follow it with `listCardDrafts`. */
export const draftTopics = operation({
  name: "practice.draftTopics",
  summary: "Has the school's model draft flashcards for every topic, for you to review.",
  kind: "command",
  input: z.strictObject({ courseId: courseIdField }),
  output: z.object({}),
  policy: isCourseStaff,
  refusals: { no_model: "failed_precondition" },
  prepare: async ({ services }) => defaultModelOf(services),
  async handle({ input: { courseId }, facts: defaultModel, actor, tx, now, enqueue }) {
    const use = { courseId, personId: changedBy(actor) };
    if ((await modelOffer(tx, { ...use, ability, defaultModel, now, isBatch: true })) === null)
      throw new Refusal("no_model", noModel);
    const running = await jobAbout(tx, [draftTopicsType], courseId);
    if (hasStopped(running)) await enqueue(draftTopicsType, use);
    return {};
  },
});

/** One chunk for each topic, so another attempt goes on where this one stopped. */
export const draftTopicsJob = job<
  { courseId: string; personId: string },
  Record<string, never>,
  { assistant: string; cards: SupportedCard[] }
>({
  name: draftTopicsType.name,
  title: "Draft flashcards for every topic",
  lane: lanes.inference,
  where: "anyNode",
  attemptsMax: 3,
  inputSchema: z.object({ courseId: z.string(), personId: z.string() }),
  async run(run) {
    const { input, read, signal } = run;
    const { courseId } = input;
    const topics = await read(async (db) =>
      topicsWithTerms(db, courseId, await listMaterialOutline(db, courseId)),
    );
    const topicOf = await read((db) => loadTopicFinder(db, courseId));
    const prompt = loadPrompt(new URL("./draft-cards.md", import.meta.url));
    for (const [at, { skillId, materialIds, terms }] of [...topics.entries()].slice(run.chunksSaved)) {
      run.progress(at / topics.length, `${at} of ${topics.length} topics`);
      const all = await passagesOfSources(run, {
        courseId,
        kind: materialSubject.kind,
        sourceIds: materialIds,
      });
      const passages = all.filter(
        ({ sourceId: materialId, heading }) => topicOf({ materialId, heading, skillId: "" }) === skillId,
      );
      const quotesOthers = await read((db) => quoteStudents(db, courseId, passages));
      const { chat } = await modelsForJob(run, { ...input, purpose: "questions", ability, quotesOthers });
      if (chat === null) throw new FinalFailure(noModel);
      const source = passages.map(sourceTextOf).join("\n\n").slice(0, sourceCharactersMax).toWellFormed();
      const request = {
        prompt: prompt.id,
        system: prompt.render({ count: String(cardsPerTopic) }),
        messages: [
          { role: "user", text: `${tagged("source", source)}\n\n${tagged("notes", terms.join("\n"))}` },
        ] as const,
        schema: Reply,
        tokensMax: 300 * cardsPerTopic,
        signal,
      };
      const reply = source === "" ? null : await chat.object(request).catch(nullIfMalformed);
      const cards = (reply?.cards ?? []).flatMap((card) => {
        const [term, definition] = [visibleText(card.term), visibleText(card.definition)];
        const support = supportFor(card.source, passages, "quoted");
        if (
          support === null ||
          term === "" ||
          definition === "" ||
          hasOtherAddress(`${term} ${definition}`, source)
        )
          return [];
        const { sourceId, heading, place } = support.passage;
        return { term, definition, support: { quote: support.quote, passage: { sourceId, heading, place } } };
      });
      await run.save({ assistant: chat.name, cards });
    }
    return {};
  },
  async save({ tx, input: { courseId }, chunk: { assistant, cards } }) {
    if (await isLiveCourse(tx, courseId)) await addDrafts(tx, { courseId, assistant }, cards);
  },
});

/** One unusable reply doesn't end the other topics. */
function nullIfMalformed(error: unknown): null {
  if (error instanceof ModelFailure && ["malformed", "too_long", "endless"].includes(error.kind)) return null;
  throw error;
}
