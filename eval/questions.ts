/** Retrieval, gate, answers and citations for students' questions about a course. */

import { eld } from "eld/extrasmall";
import { z } from "zod";
import type { Embedder } from "#engines/embedder/port.ts";
import type { Reranker } from "#engines/reranker/port.ts";
import { isLanguage } from "#shared/languages.ts";
import type { Outcome } from "#slices/tutor/pipeline/chunks.ts";
import type { Turn } from "#slices/tutor/pipeline/tools.ts";
import { closeness } from "#slices/tutor/quotation/gate.ts";
import { citationsValid, containsAny, meanWords, substanceOf, wordCount } from "./answers.ts";
import { type Course, type Document, openCourse } from "./course.ts";
import { areaUnderCurve, hitFigures, mean, type Report, table } from "./figures.ts";
import { BadInput, readJsonLines } from "./inputs.ts";
import { typed, type Variant } from "./variants.ts";

const kindsWithFiles = [
  "answerable",
  "paraphrase",
  "ambiguous",
  "multi-part",
  "why",
  "how",
  "compare",
  "calculate",
  "follow-up",
] as const;
export const halves = ["tuning", "held-out"] as const;

const Question = z
  .object({
    question: z.string().trim().min(1),
    kind: z.enum([...kindsWithFiles, "unanswerable", "off-topic"]),
    files: z.array(z.string()).default([]),
    answers: z.array(z.string()).default([]),
    half: z.enum(halves).optional(),
  })
  .refine(({ kind, files }) => files.length > 0 || !kindsWithFiles.some((each) => each === kind), {
    path: ["files"],
    error: "name at least one file that answers the question",
  });
export type Question = z.output<typeof Question>;
type Result = Awaited<ReturnType<typeof resultOf>>;

export interface QuestionSet {
  readonly title: string;
  readonly documents: readonly Document[];
  readonly file: string;
  readonly half?: Question["half"];
  readonly reranker?: Reranker;
  /** Adds each answer to the report, for you to read. */
  readonly show?: boolean | undefined;
}

const passagesMax = 60;
const answered: readonly Outcome[] = ["quoted", "written"];
const turnedAway: readonly Outcome[] = ["off_topic", "not_in_materials"];

export async function evaluateQuestions(
  set: QuestionSet,
  embedder: Embedder,
  variants: readonly Variant[],
): Promise<Report> {
  const questions = await readQuestions(set);
  await using course = await openCourseOf(set, embedder);
  const runs: { name: string; results: Result[] }[] = [];
  for (const variant of variants) {
    const results: Result[] = [];
    let history: Turn[] = [];
    for (const question of questions) {
      if (question.kind !== "follow-up") history = [];
      const result = await resultOf(question, course, variant, history);
      history.push({ ...result.answer, question: question.question, answer: result.answer.text });
      results.push(result);
    }
    runs.push({ name: variant.name, results });
  }
  const first = runs[0]?.results ?? [];
  const kinds = kindsWithFiles.filter((kind) => ofKind(first, kind).length > 0);
  const tables = Object.entries({
    "hit@1 / hit@5 / MRR": retrievalRow,
    gate: gateRow,
    answers: answersRow,
  }).map(([heading, rowOf]) =>
    table(runs.map(({ name, results }) => ({ [heading]: name, ...rowOf(results) }))),
  );
  return {
    json: {
      kinds: Object.fromEntries(
        kinds.map((kind) => [
          kind,
          {
            ...hitsOf(first, kind),
            quoted: quotedShare(first, kind),
            hasAnswer: answerShare(ofKind(first, kind)),
            words: mean(ofKind(first, kind).map(({ answer }) => wordCount(answer))),
          },
        ]),
      ),
      covered: { hasAnswer: answerShare(first), refused: refusedShare(first) },
      gate: { auc: gateArea(first, "answerable", "paraphrase") },
    },
    text: [
      `## ${set.title}: ${questions.length} questions`,
      ...(set.show ? first.map(shown) : []),
      ...tables,
    ].join("\n\n"),
  };
}

/** Guesses the course's language. In a school, the instructor chooses it. */
export function openCourseOf(
  { title, documents, reranker }: Pick<QuestionSet, "title" | "documents" | "reranker">,
  embedder: Embedder,
): Promise<Course> {
  const { language } = eld.detect(
    documents.map(({ entries }) => entries[entries.length >> 1]?.body.slice(0, 200)).join(" "),
  );
  return openCourse(title, documents, embedder, isLanguage(language) ? language : "en", reranker);
}

/** The questions, with the ids of their documents as `files`. A file can be named by the end of its path. */
export async function readQuestions({ file, half, documents }: QuestionSet): Promise<Question[]> {
  const questions = (await readJsonLines(file, Question)).filter((each) => !half || each.half === half);
  if (questions.length === 0) throw new BadInput(`${file} has no questions with "half": "${half}".`);
  const ids = documents.map(({ id }) => id);
  const idsOf = (name: string) => {
    if (ids.includes(name)) return [name];
    const found = ids.filter((id) => id.endsWith(`/${name}`) || name.endsWith(`/${id}`));
    if (found.length === 0)
      console.error(`${file} names ${name}, which isn't in the course and can't be found.`);
    return found.length === 0 ? [name] : found;
  };
  return questions.map((each) => ({ ...each, files: each.files.flatMap(idsOf) }));
}

async function resultOf(question: Question, course: Course, variant: Variant, history: readonly Turn[]) {
  const text = typed(question.question, variant);
  const retrieved = await course.tools(variant).retrieve(text, passagesMax);
  const found = [...new Set(retrieved.passages.map(({ sourceId }) => sourceId))];
  const answer = await course.ask(text, variant, { history });
  const sources = answer.citations.filter(({ role }) => role === "source").map(({ sourceId }) => sourceId);
  return {
    ...question,
    answer,
    rank: found.findIndex((id) => question.files.includes(id)) + 1,
    closeness: closeness(retrieved),
    filesQuoted: question.files.filter((id) => sources.includes(id)).length,
    valid: citationsValid(answer, course.documents),
  };
}

function ofKind(results: readonly Result[], ...kinds: Question["kind"][]): Result[] {
  return results.filter(({ kind }) => kinds.includes(kind));
}

function hitsOf(results: readonly Result[], kind: Question["kind"]) {
  return hitFigures(ofKind(results, kind).map(({ rank }) => rank));
}

/** How often the quotation is from a right file. */
function quotedShare(results: readonly Result[], kind: Question["kind"]) {
  return mean(ofKind(results, kind).map(({ filesQuoted }) => filesQuoted > 0));
}

function gateArea(results: readonly Result[], ...kinds: Question["kind"][]) {
  const scores = (some: readonly Result[]) => some.map((result) => result.closeness);
  return areaUnderCurve(scores(ofKind(results, ...kinds)), scores(ofKind(results, "off-topic")));
}

function retrievalRow(results: readonly Result[]) {
  const cell = (kind: Question["kind"]) =>
    Object.values(hitsOf(results, kind)).map((figure) => figure?.toFixed(2) ?? "–");
  const kinds = kindsWithFiles.filter((kind) => ofKind(results, kind).length > 0);
  return Object.fromEntries(kinds.map((kind) => [kind, cell(kind).join(" / ")]));
}

function gateRow(results: readonly Result[]) {
  const share = (outcomes: readonly Outcome[], ...kinds: Question["kind"][]) =>
    mean(
      ofKind(results, ...kinds).map(({ answer }) =>
        outcomes.some((each) => each === answer.verdict?.outcome),
      ),
    );
  return {
    "AUC answerable": gateArea(results, "answerable"),
    "AUC paraphrase": gateArea(results, "paraphrase"),
    "on-topic answered": share(answered, "answerable", "paraphrase"),
    "covered refused": refusedShare(results),
    "off-topic refused": share(turnedAway, "off-topic"),
    "unanswerable answered": share(answered, "unanswerable"),
  };
}

/** How often a question that the course answers gets no passage, whichever check ended it. */
function refusedShare(results: readonly Result[]) {
  return mean(ofKind(results, ...kindsWithFiles).map(({ answer }) => answer.citations.length === 0));
}

/** How often the reply has one of the phrases that answer its question. */
function answerShare(results: readonly Result[]) {
  const withPhrases = results.filter(({ answers }) => answers.length > 0);
  return mean(withPhrases.map(({ answer, answers }) => containsAny(substanceOf(answer), answers)));
}

function answersRow(results: readonly Result[]) {
  return {
    "has answer": answerShare(results),
    "right file": quotedShare(results, "answerable"),
    "for paraphrase": quotedShare(results, "paraphrase"),
    "all parts": mean(
      ofKind(results, "multi-part").map(({ files, filesQuoted }) => filesQuoted === files.length),
    ),
    "asks back": mean(
      ofKind(results, "ambiguous").map(
        ({ answer }) =>
          answer.choices.length > 0 && !turnedAway.some((each) => each === answer.verdict?.outcome),
      ),
    ),
    words: meanWords(results.map(({ answer }) => answer)),
    "valid citations": mean(results.flatMap(({ valid }) => valid)),
  };
}

function shown({ question, kind, closeness, answer }: Result): string {
  const places = answer.citations.map(
    ({ number, sourceId, heading }) => `[${number}] ${sourceId}: ${heading}`,
  );
  const choices = answer.choices.map(({ label }) => `( ) ${label}`);
  return [`### ${question} (${kind}, ${closeness.toFixed(2)})`, answer.text, "", ...places, ...choices].join(
    "\n",
  );
}
