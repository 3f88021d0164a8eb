/** A strong model reads the sections and plans the lecture. Code, figures and tables still come from the materials. */
import { z } from "zod";
import { cleanLine } from "#base/folding.ts";
import { type ChatModel, ModelFailure } from "#engines/language-models/port.ts";
import { loadPrompt } from "#engines/language-models/prompts.ts";
import { defused } from "#engines/language-models/untrusted.ts";
import { sourceTextOf, supportFor } from "#engines/text-analysis/support.ts";
import { visibleText } from "#slices/question-bank/api.ts";
import type { OutlineEntry } from "../content/outline.ts";
import { entryOf, figureEntry } from "./entries.ts";
import { briefOf, examplesIn, tablesIn } from "./extracts.ts";
import { figuresIn, needsFigure } from "./figures.ts";
import { asBullet, keyPoints } from "./key-points.ts";
import type { Planner } from "./outline-from-text.ts";
import type { Section } from "./sections.ts";
import { clipped } from "./writer.ts";

/** With the reply, this fits a context of 8,000 tokens for a deck of usual length. */
const sourceCharactersMax = 20_000;
const tokensPerSlide = 130;

const lines = z.array(z.string().max(300)).max(6);
const PlannedSlide = z.object({
  section: z.int(),
  title: z.string().max(150),
  points: lines,
  shows: z.enum(["nothing", "figure", "table", "code"]),
});
const Plan = z.object({ slides: z.array(PlannedSlide), summary: lines });

/** `wishes` is the deck's title and what the instructor asked for. The planner throws `ModelFailure`. */
export function plannerOf(chat: ChatModel, wishes: string): Planner {
  return async (sections, count, signal) => {
    const prompt = loadPrompt(new URL("prompts/lecture.md", import.meta.url));
    const sources = sections.map(
      (section, at) => `Section ${at + 1}: ${described(section, sourceCharactersMax / sections.length)}`,
    );
    const text = defused([...sources, `The lecture: ${wishes}`, `Plan ${count} slides.`].join("\n\n"));
    const plan = await chat.object({
      prompt: prompt.id,
      system: prompt.render(),
      messages: [{ role: "user", text }],
      schema: Plan,
      tokensMax: tokensPerSlide * (count + 2),
      thinking: "low",
      signal,
    });
    const planned = plan.slides
      .slice(0, count)
      .flatMap((slide) => {
        const section = sections[slide.section - 1];
        return section === undefined ? [] : entriesOf(slide, section).map((entry) => ({ entry, section }));
      })
      .slice(0, count);
    if (planned.length === 0) throw new ModelFailure("malformed");
    const taught = [...new Set(planned.map(({ section }) => section))];
    const { points, cited } = checked(plan.summary, taught);
    return {
      entries: planned.map(({ entry }) => entry),
      taught,
      summary: entryOf("Summary", cited, "bullets", briefOf(points)),
    };
  };
}

/** If a section is too long, its key points come first, so that they aren't cut off. */
function described(section: Section, charactersMax: number): string {
  const { title, passages, recap } = section;
  const exhibits = { figure: figuresIn(passages), table: tablesIn(passages), code: examplesIn(passages) };
  const shows = Object.entries(exhibits).flatMap(([kind, found]) => (found.length > 0 ? kind : []));
  const whole = [
    ...new Set([
      ...recap.map(({ text }) => text),
      ...passages.flatMap((each) => sourceTextOf(each).split("\n")),
    ]),
  ].join("\n");
  const text =
    whole.length <= charactersMax
      ? whole
      : clipped(`${briefOf(keyPoints(section))}\n${whole}`, charactersMax);
  return `${title}\nCan show: ${shows.join(", ") || "nothing"}\n${text}`;
}

function entriesOf(
  { title: written, points: said, shows }: z.output<typeof PlannedSlide>,
  section: Section,
): OutlineEntry[] {
  const { passages } = section;
  const title = cleanLine(visibleText(written));
  const { points, cited } = checked(said, [section]);
  const [code] = shows === "code" ? examplesIn(passages) : [];
  const [figure] = shows === "figure" ? figuresIn(passages) : [];
  const [table] = shows === "table" ? tablesIn(passages) : [];
  return [
    ...entryOf(title, cited, code?.kind ?? "bullets", briefOf(points, code)),
    ...(figure === undefined ? [] : figureEntry(title, figure)),
    ...(table === undefined ? [] : entryOf(title, passages, "table", table)),
  ];
}

/** The points that need no figure, and the sections' passages, starting with those that support the points. */
function checked(said: readonly string[], sections: readonly Section[]) {
  const passages = sections.flatMap((each) => [
    ...each.passages,
    ...each.recap.map(({ passage }) => passage),
  ]);
  const points = said
    .map((line) => ({ text: asBullet(cleanLine(visibleText(line))) }))
    .filter(({ text }) => !needsFigure(text, passages));
  const supporting = points.flatMap(({ text }) => supportFor(text, passages, "reworded")?.passage ?? []);
  return { points, cited: [...supporting, ...passages] };
}
