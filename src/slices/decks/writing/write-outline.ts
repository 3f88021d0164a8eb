/** Plans a deck from materials or a topic. */
import { setImmediate } from "node:timers/promises";
import { z } from "zod";
import type { ChatModel } from "#engines/chat/port.ts";
import { numbered, tagged } from "#engines/chat/untrusted.ts";
import { focusOn, spread } from "#engines/prose/focus.ts";
import { type Outline, OutlineEntry } from "../content/outline.ts";
import { SlideKind, type SlideRepair, titleLengthMax } from "../content/slide.ts";
import { codeIn, keyPointsOf, tablesIn } from "./extracts.ts";
import { outlineFromText } from "./outline-from-text.ts";
import { type Section, sectionsOf } from "./sections.ts";
import { clipped, passageIdOf, requestFor, type Writer, whyModelFailed } from "./writer.ts";

/** What a small model can read and write in one call. */
const modelLimits = { slides: 40, sections: 40, letters: 8_000 };
const usualParts = ["Why it matters", "Key ideas", "An example", "Common mistakes", "Summary"];

/** A title slide, and up to `slideCount` slides in all. If the model fails, the outline follows the headings. */
export async function writeOutline(
  writer: Writer,
  { title, slideCount }: { readonly title: string; readonly slideCount: number },
): Promise<{ outline: Outline; repairs: SlideRepair[] }> {
  const { chat, passages, prompt, signal } = writer;
  const cover = OutlineEntry.parse({ title: clipped(title, titleLengthMax), kind: "cover" });
  const count = slideCount - 1;
  const repairs: SlideRepair[] = [];
  if (count < 1) return { outline: [cover], repairs };
  const focused = await focusOn(passages, prompt);
  const sections = await sectionsOf(focused.length > 0 ? focused : passages, count);
  if (chat !== null && (count <= modelLimits.slides || sections.length === 0))
    try {
      const planned = await outlineByModel(chat, writer, { title, count, sections });
      if (planned.length < count)
        repairs.push({
          what: `Planned ${planned.length + 1} slides instead of ${slideCount}`,
          why: "The chat model didn't come up with more.",
        });
      return { outline: [cover, ...planned], repairs };
    } catch (error) {
      repairs.push({ what: "Made the outline without the chat model", why: whyModelFailed(error) });
    }
  const entries = await outlineFromText(sections, count, signal);
  if (entries.length === 0) {
    repairs.push({
      what: "Made an outline for you to fill in",
      why: "There's no text to make slides from. Add your points, or choose materials.",
    });
    const empty = usualParts
      .slice(0, count)
      .map((part) => OutlineEntry.parse({ title: part, kind: "bullets" }));
    return { outline: [cover, ...empty], repairs };
  }
  if (focused.length === 0)
    repairs.push({
      what: "Used the materials as a whole",
      why: "None of their parts matches the topic that you entered.",
    });
  if (entries.length < count)
    repairs.push({
      what: `Planned ${entries.length + 1} slides instead of ${slideCount}`,
      why: "The materials don't have enough for more.",
    });
  return { outline: [cover, ...entries], repairs };
}

async function outlineByModel(
  chat: ChatModel,
  writer: Writer,
  wanted: { readonly title: string; readonly count: number; readonly sections: readonly Section[] },
): Promise<OutlineEntry[]> {
  const count = Math.min(wanted.count, modelLimits.slides);
  const sections = spread(wanted.sections, modelLimits.sections);
  const digests = [];
  for (const { title, passages } of sections) {
    await setImmediate();
    const has = `${codeIn(passages).length > 0 ? " (has code)" : ""}${tablesIn(passages).length > 0 ? " (has a table)" : ""}`;
    const points = keyPointsOf(passages, title).map(({ text }) => text);
    digests.push(clipped(`${title}${has}: ${points.join(" ")}`, modelLimits.letters / sections.length));
  }
  const Planned = z.object({
    source: z.int().min(0).max(sections.length),
    title: OutlineEntry.shape.title,
    kind: z.enum(SlideKind.exclude(["cover", "figure"]).options),
    brief: z.string().max(300),
  });
  const task = `Title: ${wanted.title}\nSlides: ${count}\n${writer.prompt}`;
  const { slides } = await chat.object({
    ...requestFor(writer, "outline", [numbered("source", digests), tagged("task", task)]),
    schema: z.object({ slides: z.array(Planned).min(1).max(count) }),
    tokensMax: 200 + 100 * count,
  });
  const distinct = new Map(slides.map((slide) => [JSON.stringify(slide), slide]));
  return [...distinct.values()].map(({ source, ...entry }) =>
    OutlineEntry.parse({ ...entry, passageIds: sections[source - 1]?.passages.map(passageIdOf) }),
  );
}
