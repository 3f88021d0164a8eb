import { z } from "zod";
import { statementsOf } from "#engines/text-analysis/statements.ts";
import { sharedCount, termsOf } from "#engines/text-analysis/wording.ts";
import { Refusal } from "#kernel/declare/errors.ts";
import { placeAddress } from "#shared/place-address.ts";
import { plainText } from "#shared/text/plain-text.ts";
import { courseIdField } from "#slices/courses/api.ts";
import { materialSubject } from "#slices/materials/api.ts";
import { type ItemSolution, keyRefusals, type Variant } from "#slices/question-bank/api.ts";
import { retrieve, type Search, stillReadable } from "#slices/search/api.ts";
import { courseSkills, type Skill } from "#slices/skills/api.ts";
import { openExtract } from "../extracts/extracts.ts";
import { practicesInCourse } from "../policy.ts";
import type { Catalog } from "../questions/catalog.ts";
import { Passage, positionField, roundIdField } from "../schema.ts";
import { operation } from "../tables.ts";
import { loadRound, loadVariant, practicingOf, requireRoundKeys } from "./rounds.ts";

const passagesMax = 3;
const searchedLengthMax = 500;
/** A sentence that shares fewer words with the question and its answer is probably about something else. */
const sharedTermsMin = 3;

/** Separate from the feedback, which must never wait for a search. */
export const findPassage = operation({
  name: "practice.findPassage",
  summary: "Finds the passage that explains a practice question that you've answered.",
  kind: "read",
  underView: "closed",
  input: z.strictObject({ courseId: courseIdField, roundId: roundIdField, position: positionField }),
  output: z.object({
    passage: Passage.nullable().meta({ description: "Null if the materials have nothing close." }),
  }),
  policy: practicesInCourse,
  refusals: keyRefusals,
  async prepare(context) {
    const { courseId, roundId, position } = context.input;
    const asked = await context.read(async (db) => {
      const practicing = practicingOf(db, context);
      const { rows, questions, catalog } = await loadRound(practicing, roundId);
      const row = rows.find((each) => each.position === position && each.answered_at !== null);
      if (row === undefined) throw new Refusal("not_found", "You haven't answered this question.");
      const extract = questions.get(row.question_id)?.extract;
      if (extract) return openExtract(db, courseId, extract);
      const skill = (await courseSkills(db, courseId)).find(({ skillId }) => skillId === row.skill_id);
      const keys = await requireRoundKeys(practicing, context, rows);
      const variant = await loadVariant(practicing, row);
      return { variant, solution: keys(variant), section: sectionOfSkill(courseId, catalog, skill) };
    });
    return "passage" in asked
      ? asked.passage
      : ((await search(context, courseId, asked.variant, asked.solution)) ?? asked.section);
  },
  handle: async ({ facts }) => ({ passage: facts }),
});

/** Where the skill is taught, for a question that no single sentence explains. Only in a material that the student can open. */
export function sectionOfSkill(
  courseId: string,
  { reading }: Catalog,
  skill: Skill | undefined,
): Passage | null {
  for (const { materialId, place } of skill?.sources ?? []) {
    const material = reading.find(({ id }) => id === materialId);
    if (material === undefined) continue;
    const path = placeAddress(materialSubject.path({ courseId, id: materialId }), place, "");
    return { title: material.title, quote: "", path };
  }
  return null;
}

async function search(
  engines: Search,
  courseId: string,
  variant: Variant,
  { response, feedback }: ItemSolution,
): Promise<Passage | null> {
  const correct = variant.options.filter(({ id }) => response.optionIds.includes(id)).map(({ text }) => text);
  const question = [variant.text, ...correct, response.text, feedback]
    .map((text) => plainText(text.slice(0, searchedLengthMax)))
    .join(" ")
    .slice(0, searchedLengthMax);
  const found = await retrieve(engines, {
    courseId,
    question,
    kinds: [materialSubject.kind],
    limit: passagesMax,
  });
  // Unrelated examples often have the same small numbers.
  const terms = new Set([...termsOf(question)].filter((term) => !/^\d{1,2}$/.test(term)));
  const [best] = (await stillReadable(engines, found.passages))
    .flatMap((passage) =>
      statementsOf(passage).map(({ quote }) => ({
        passage,
        quote,
        shared: sharedCount(termsOf(quote), terms),
      })),
    )
    .sort((one, other) => other.shared - one.shared);
  if (best === undefined || best.shared < sharedTermsMin) return null;
  const { passage, quote } = best;
  const path = placeAddress(materialSubject.path({ courseId, id: passage.sourceId }), passage.place, quote);
  return { title: passage.title, quote, path };
}
