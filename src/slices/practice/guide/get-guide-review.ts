import type { Kysely } from "kysely";
import { z } from "zod";
import { lookUp } from "#base/look-up.ts";
import { evenInView } from "#kernel/access/private-tables.ts";
import { isCourseStaff } from "#slices/courses/api.ts";
import { listMaterialOutline } from "#slices/materials/api.ts";
import { listedItems } from "#slices/question-bank/api.ts";
import { courseSkills } from "#slices/skills/api.ts";
import { currentExtracts, type Extract, openExtract, openExtracts } from "../extracts/extracts.ts";
import { sampleOf } from "../extracts/wording.ts";
import { reachesStudents } from "../questions/catalog.ts";
import { practiceRulesOf, ruleOf } from "../rules/rules.ts";
import { Rule } from "../schema.ts";
import { operation, type PracticeTables } from "../tables.ts";
import { chapterFields, GuideInput, loadChapter, shownTerm, termFields, topicFields } from "./chapters.ts";
import { waitingAmong } from "./waiting.ts";

const samplesPerTopic = 2;
const reportsMax = 50;
const waitingMax = 20;

const ReviewedTerm = z.object({ ...termFields, isDropped: z.boolean() }).meta({ id: "ReviewedTerm" });

const SampleQuestion = z
  .object({
    questionId: z.string(),
    text: z.string().meta({ description: "Markdown." }),
    key: z.string(),
    wrong: z
      .array(z.string())
      .meta({ description: "Empty if the answer is typed. They vary from round to round." }),
  })
  .meta({ id: "SampleQuestion" });

const ReviewedTopic = z
  .object({
    ...topicFields,
    terms: z.array(ReviewedTerm),
    questions: z.int().meta({ description: "How many are made from its terms." }),
    samples: z.array(SampleQuestion),
    rule: Rule.nullable().meta({ description: "Whether it's pinned, or excluded from practice." }),
  })
  .meta({ id: "ReviewedTopic" });

const WaitingTerm = z
  .object({
    ...termFields,
    materialTitle: z.string(),
    question: SampleQuestion.nullable().meta({ description: "Students get it too, once the term is kept." }),
  })
  .meta({ id: "WaitingTerm" });

const Report = z
  .object({
    subjectId: z.string(),
    students: z.int(),
    question: z.string().nullable().meta({ description: "How it starts. Null for a flashcard." }),
    term: z
      .object(termFields)
      .meta({ id: "ReportedTerm" })
      .nullable()
      .meta({ description: "Null for a question of the bank." }),
  })
  .meta({ id: "PracticeReport" });

/** Unlike the students' guide, it has drafts, suggestions and what was dropped. */
export const getGuideReview = operation({
  name: "practice.getGuideReview",
  summary:
    "Gets the study guide of a module for review, with sample questions, what waits for you, and what students have reported.",
  kind: "read",
  input: GuideInput,
  output: z.object({
    ...chapterFields,
    topics: z.array(ReviewedTopic),
    reports: z.array(Report).meta({ description: "Of the whole course, the most reported first." }),
    waiting: z.array(WaitingTerm).meta({
      description: `The first ${waitingMax} terms of the whole course whose card or question waits for \`approveTerms\`.`,
    }),
    waitingCount: z.int(),
  }),
  policy: isCourseStaff,
  async handle({ input, db }) {
    const { courseId } = input;
    const rules = await practiceRulesOf(db, courseId);
    const materials = await listMaterialOutline(db, courseId);
    const cards = await currentExtracts(db, { courseId, materials, kind: "card" });
    const isInUse = (extract: Extract) => reachesStudents(extract, rules);
    const allQuestions = await currentExtracts(db, { courseId, materials, kind: "question" });
    const questions = allQuestions.filter(isInUse);
    const byTerm = new Map(questions.map((question) => [question.termId, question]));
    const termIds = new Set(cards.filter(isInUse).map(({ id }) => id));
    const chapter = await loadChapter(db, input, {
      skills: await courseSkills(db, courseId),
      cards,
      materials,
    });
    const topics = [];
    for (const { cards: own, ...topic } of chapter.topics) {
      const asked = own.flatMap(({ id }) => byTerm.get(id) ?? []);
      const samples = (await openExtracts(db, courseId, asked.slice(0, samplesPerTopic))).flatMap(
        (extract) => {
          const { id } = extract;
          const sample = sampleOf(extract, termIds);
          return sample === null ? [] : { questionId: id, ...sample };
        },
      );
      const terms = own.map((card) => ({ ...shownTerm(card), isDropped: rules.excluded.has(card.id) }));
      topics.push({ ...topic, terms, questions: asked.length, samples, rule: ruleOf(rules, topic.skillId) });
    }
    const reports = await reportsIn(db, courseId, [...cards.filter(isInUse), ...questions], rules.excluded);
    const waiting = waitingAmong(cards, allQuestions, rules);
    const options = new Set([...termIds, ...waiting.map(({ card }) => card.id)]);
    const shown = await openWaiting(db, courseId, waiting.slice(0, waitingMax), options);
    return { ...chapter, topics, reports, waiting: shown, waitingCount: waiting.length };
  },
});

/** Each card with the question that keeping it would add. `termIds` can be its wrong options. */
async function openWaiting(
  db: Kysely<PracticeTables>,
  courseId: string,
  waiting: ReturnType<typeof waitingAmong>,
  termIds: ReadonlySet<string>,
): Promise<z.output<typeof WaitingTerm>[]> {
  const cards = waiting.map(({ card }) => card);
  const own = waiting.flatMap(({ question }) => question ?? []);
  const samples = new Map(
    (await openExtracts(db, courseId, own)).map((extract) => {
      const sample = sampleOf(extract, termIds);
      return [extract.termId, sample && { questionId: extract.id, ...sample }];
    }),
  );
  return (await openExtracts(db, courseId, cards)).map((card) => ({
    ...shownTerm(card),
    materialTitle: card.materialTitle,
    question: samples.get(card.id) ?? null,
  }));
}

/** The reported cards and questions of a course. Any that students no longer get need no decision, and are left out. */
async function reportsIn(
  db: Kysely<PracticeTables>,
  courseId: string,
  inUse: readonly Extract[],
  excluded: ReadonlySet<string>,
) {
  const rows = await evenInView(db)
    .selectFrom("practice_reports")
    .select(({ fn }) => ["subject_id as id", fn.countAll().as("students")])
    .where("course_id", "=", courseId)
    .groupBy("subject_id")
    .orderBy("students", "desc")
    .orderBy("subject_id")
    .execute();
  const extracts = new Map(inUse.map((extract) => [extract.id, extract]));
  const items = await listedItems(
    db,
    courseId,
    rows.map(({ id }) => id).filter((id) => !extracts.has(id) && !excluded.has(id)),
  );
  const reports: z.output<typeof Report>[] = [];
  for (const { id, students } of rows
    .filter((row) => extracts.has(row.id) || items.has(row.id))
    .slice(0, reportsMax)) {
    const extract = extracts.get(id);
    const card = lookUp(extracts, extract?.termId);
    reports.push({
      subjectId: id,
      students: Number(students),
      question: extract?.kind === "question" ? extract.prompt : (items.get(id)?.title ?? null),
      term: card === undefined ? null : shownTerm(await openExtract(db, courseId, card)),
    });
  }
  return reports;
}
