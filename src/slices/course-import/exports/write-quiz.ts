/** Writes quizzes and the question bank as QTI 1.2. Types of questions that it lacks are only in Lyceum's own file. */

import { z } from "zod";
import { lookUp } from "#base/look-up.ts";
import type { PortableItem } from "#contributions/portable.ts";
import { type Content, escaped, fieldTags, tag, xmlDeclaration } from "#engines/xml/tags.ts";
import { Unconvertible } from "#engines/xml/unconvertible.ts";
import { NewItem, writers } from "#slices/question-bank/formats/api.ts";
import { fileBase, type Writing } from "./writing.ts";

const Pool = z.object({
  category: z.array(z.string()),
  tags: z.array(z.string()),
  difficulty: z.string().optional(),
  type: z.string().optional(),
});
const Slot = z.object({
  itemId: z.string().nullable(),
  draw: z.object({ pool: Pool, count: z.int() }).nullable(),
  points: z.number(),
});
const Quiz = z.object({
  attemptsMax: z.int().nullable(),
  timeLimitMinutes: z.int().nullable(),
  parts: z.array(z.object({ slots: z.array(Slot) })),
});

const document = (root: string) =>
  `${xmlDeclaration}${tag("questestinterop", { xmlns: "http://www.imsglobal.org/xsd/ims_qtiasiv1p2" }, root)}\n`;

const metadata = (fields: Readonly<Record<string, string | number | null>>) =>
  tag(
    "qtimetadata",
    {},
    Object.entries(fields).map(
      ([fieldlabel, fieldentry]) =>
        fieldentry !== null && tag("qtimetadatafield", {}, fieldTags({ fieldlabel, fieldentry })),
    ),
  );

const parsed = new WeakMap<PortableItem, NewItem>();

/** Each draw looks through the whole bank, so a question is only parsed once. */
function questionIn(item: PortableItem): NewItem {
  const question = parsed.get(item) ?? NewItem.parse(item.settings);
  parsed.set(item, question);
  return question;
}

function writeQuestion(item: PortableItem | undefined, { imageFileName }: Writing, points?: number): Content {
  if (item === undefined) return false;
  const question = questionIn(item);
  try {
    return writers.qti_1.item({ ...question, points: points ?? question.points }, (id) => ({
      fileName: imageFileName(id),
    }));
  } catch (error) {
    if (error instanceof Unconvertible) return false;
    throw error;
  }
}

function isInPool({ category, tags, difficulty, content }: NewItem, pool: z.output<typeof Pool>): boolean {
  return (
    pool.category.every((name, at) => category[at] === name) &&
    pool.tags.every((name) => tags.includes(name.toLowerCase())) &&
    (pool.difficulty ?? difficulty) === difficulty &&
    (pool.type ?? content.type) === content.type
  );
}

/** A random draw becomes a group with all questions of its pool, as in Canvas. */
export function writeQuiz({ title, text, settings }: PortableItem, ident: string, writing: Writing): string {
  const { attemptsMax, timeLimitMinutes, parts } = Quiz.parse(settings);
  const slots = parts
    .flatMap((part) => part.slots)
    .map(({ itemId, draw, points }, at) => {
      if (draw === null) return writeQuestion(lookUp(writing.questions, itemId), writing, points);
      const pool = [...writing.questions.values()].filter((item) => isInPool(questionIn(item), draw.pool));
      const selection = [
        fieldTags({ selection_number: draw.count }),
        tag("selection_extension", {}, fieldTags({ points_per_item: points })),
      ];
      return tag(
        "section",
        { ident: `${ident}-${at}`, title: draw.pool.category.at(-1) ?? "Random questions" },
        tag("selection_ordering", {}, tag("selection", {}, selection)),
        pool.map((item) => writeQuestion(item, writing, points)),
      );
    });
  const instructions = tag("mattext", { texttype: "text/html" }, escaped(writing.html(text, fileBase)));
  return document(
    tag(
      "assessment",
      { ident, title },
      metadata({
        cc_profile: "cc.exam.v0p1",
        qmd_assessmenttype: "Examination",
        qmd_timelimit: timeLimitMinutes,
        cc_maxattempts: attemptsMax ?? "unlimited",
      }),
      text !== "" && tag("rubric", {}, tag("material", {}, instructions)),
      tag("section", { ident: "root_section" }, slots),
    ),
  );
}

export function writeBank(writing: Writing): string {
  const questions = [...writing.questions.values()].map((item) => writeQuestion(item, writing));
  return document(
    tag("objectbank", { ident: "question-bank" }, metadata({ bank_title: "Question bank" }), questions),
  );
}
