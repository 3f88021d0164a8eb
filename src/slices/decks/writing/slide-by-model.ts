/** Has a chat model fill the fields of one slide. */
import { z } from "zod";
import { cleanLine } from "#base/folding.ts";
import { systemRandom } from "#base/random.ts";
import type { ChatModel } from "#engines/chat/port.ts";
import { numbered, tagged } from "#engines/chat/untrusted.ts";
import { withoutBold } from "#engines/prose/defined-terms.ts";
import { sourceTextOf } from "#engines/prose/support.ts";
import { explanationWithoutLetters, optionsOf, unmarkedOptions, visibleText } from "#slices/items/api.ts";
import type { IndexedPassage } from "#slices/search/api.ts";
import { Slide, type SlideRepair } from "../content/slide.ts";
import { listMark } from "./briefs.ts";
import { clipped, requestFor, type Writer } from "./writer.ts";

const sourceLettersMax = 8_000;
const words = z.string();
const list = z.array(words).min(1).max(8);
const column = z.object({ heading: words, points: list });
const pointsOf = (texts: readonly string[]) =>
  [...new Set(texts.map((text) => cleanLine(visibleText(text))))].filter(Boolean).map((text) => ({
    text: text
      .replace(listMark, "")
      .replaceAll(/\*\*\p{L}[^*]*\*\*/gu, withoutBold)
      .replaceAll("`", ""),
  }));

/** Simpler than the slide's own schema, because small models lose their way in nested objects. */
function form<Shape extends z.ZodRawShape>(
  shape: Shape,
  bodyOf: (written: z.output<z.ZodObject<Shape>>) => object,
) {
  const fields: z.ZodRawShape = shape;
  return {
    schema: z.object({ ...fields, notes: words.max(1_000) }),
    bodyOf: (written: unknown) => bodyOf(z.object(shape).parse(written)),
  };
}

const forms = {
  bullets: form({ points: list }, ({ points }) => ({ points: pointsOf(points) })),
  columns: form({ first: column, second: column }, ({ first, second }) => ({
    first: { ...first, points: pointsOf(first.points) },
    second: { ...second, points: pointsOf(second.points) },
  })),
  code: form({ code: words, caption: words }, ({ code, caption }) => ({
    text: code.replaceAll(/^```.*\n?/gm, ""),
    caption,
  })),
  table: form({ header: list, rows: z.array(list).max(40) }, ({ header, rows }) => ({
    header,
    rows: rows.map((cells) => ({ cells })),
  })),
  chart: form(
    {
      type: z.enum(["bar", "line", "pie"]),
      categories: z.array(words).max(12),
      series: z.array(z.object({ name: words, values: z.array(z.number()).max(12) })).max(4),
      alt: words,
    },
    (chart) => chart,
  ),
  quote: form({ text: words, by: words }, (quote) => quote),
  quiz: form({ question: words, answer: words, wrongAnswers: list.max(3), explanation: words }, (quiz) => {
    const [key = "", ...distractors] = unmarkedOptions([quiz.answer, ...quiz.wrongAnswers]);
    const options = [...new Set(optionsOf({ key, distractors }, systemRandom))];
    return {
      question: quiz.question,
      options,
      answer: options.indexOf(key),
      explanation: explanationWithoutLetters(quiz.explanation),
    };
  }),
};

interface Wanted {
  readonly title: string;
  readonly kind: keyof typeof forms;
  readonly task: string;
  readonly passages: readonly IndexedPassage[];
}

/** A slide that breaks a rule goes back to the model once. Throws `ModelFailure`. */
export async function slideByModel(
  chat: ChatModel,
  writer: Writer,
  { title, kind, task, passages }: Wanted,
): Promise<{ slide: Slide; repairs: SlideRepair[] }> {
  const { schema, bodyOf } = forms[kind];
  const slideOf = (written: z.output<typeof schema>) => ({
    title,
    notes: written.notes,
    [kind]: bodyOf(written),
  });
  const sources = passages.map((passage) =>
    clipped(sourceTextOf(passage), sourceLettersMax / passages.length),
  );
  const repairs: SlideRepair[] = [];
  const written = await chat.object({
    ...requestFor(writer, "slide", [numbered("source", sources), tagged("task", task)]),
    schema: schema.superRefine((value, context) => {
      if (context.issues.length > 0) return;
      for (const { message, path } of Slide.safeParse(slideOf(value)).error?.issues ?? [])
        context.addIssue({ code: "custom", message, path: path.slice(1) });
    }),
    tokensMax: 900,
    temperature: 0.4,
    onRepair: ({ issues: [first] }) =>
      repairs.push({
        what: "Had the chat model write this slide again",
        why:
          first?.code === "custom"
            ? `Its first try broke a rule. ${first.message}`
            : "Its first try didn't have the fields of a slide.",
      }),
  });
  return { slide: Slide.parse(slideOf(written)), repairs };
}
