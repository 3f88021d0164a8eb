/** Quotations on a reading test in the format of SQuAD (Rajpurkar and others, 2016). Each article is a course. */
import { basename } from "node:path";
import { z } from "zod";
import { asMarkdown } from "#engines/documents/passages/blocks.ts";
import { passagesOf } from "#engines/documents/passages/markdown.ts";
import type { Embedder } from "#engines/embedder/port.ts";
import type { WholeAnswer } from "#slices/tutor/pipeline/chunks.ts";
import { citationsValid, containsAny, meanWords, substanceOf } from "./answers.ts";
import { openCourse } from "./course.ts";
import { mean, type Report, table } from "./figures.ts";
import { BadInput, parseJson, readText } from "./inputs.ts";
import { typed, type Variant } from "./variants.ts";

const Question = z.object({ question: z.string(), answers: z.array(z.object({ text: z.string() })) });
const Paragraph = z.object({ context: z.string(), qas: z.array(Question) });
const Squad = z.object({
  data: z.array(z.object({ title: z.string().default(""), paragraphs: z.array(Paragraph) })),
});

export async function evaluateSquad(
  file: string,
  embedder: Embedder,
  variants: readonly Variant[],
): Promise<Report> {
  const { data } = parseJson(await readText(file), Squad, file);
  const results: { variant: Variant; answer: WholeAnswer; isRight: boolean; valid: boolean[] }[] = [];
  for (const article of data) {
    const title = article.title.replaceAll("_", " ");
    const entries = article.paragraphs.flatMap(({ context }, at) =>
      passagesOf(asMarkdown(context)).map((entry) => ({ ...entry, place: `page=${at + 1}` })),
    );
    await using course = await openCourse(title, [{ id: "article", title, entries }], embedder);
    // SQuAD 2.0 also has questions without an answer.
    const questions = article.paragraphs
      .flatMap(({ qas }) => qas)
      .filter(({ answers }) => answers.length > 0);
    for (const variant of variants)
      for (const { question, answers } of questions) {
        const answer = await course.ask(typed(question, variant), variant);
        const isRight = containsAny(
          substanceOf(answer),
          answers.map(({ text }) => text),
        );
        results.push({ variant, answer, isRight, valid: citationsValid(answer, course.documents) });
      }
  }
  if (results.length === 0) throw new BadInput(`${file} has no questions with an answer.`);
  const rows = [...Map.groupBy(results, ({ variant }) => variant.name)].map(([name, own]) => ({
    answers: name,
    quote: mean(own.map(({ isRight }) => isRight)),
    "nothing quoted": mean(own.map(({ answer }) => answer.citations.length === 0)),
    words: meanWords(own.map(({ answer }) => answer)),
    "valid citations": mean(own.flatMap(({ valid }) => valid)),
  }));
  return {
    json: { quote: rows[0]?.quote },
    text: `## ${basename(file)}: ${data.length} articles, ${results.length / variants.length} questions\n\n${table(rows)}`,
  };
}
