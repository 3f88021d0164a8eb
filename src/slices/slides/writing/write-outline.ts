/** Plans a deck. A strong model or code plans it from the materials. Any other model is only asked if there are none. */
import { focusOn } from "#engines/text-analysis/focus.ts";
import { type Outline, OutlineEntry } from "../content/outline.ts";
import { type SlideRepair, titleLengthMax } from "../content/slide.ts";
import { planTitles } from "./by-model.ts";
import { plannerOf } from "./outline-by-model.ts";
import { outlineFromText } from "./outline-from-text.ts";
import { clipped, type Writer, whyModelFailed } from "./writer.ts";

/** What a model can plan in one call. */
const titlesMax = 40;
const usualParts = ["Learning objectives", "Key ideas", "An example", "Common mistakes", "Summary"];

const emptyEntries = (titles: readonly string[]) =>
  titles.flatMap(
    (title) => OutlineEntry.safeParse({ title: clipped(title, titleLengthMax), kind: "bullets" }).data ?? [],
  );

/** A title slide, and up to `slideCount` slides in all. */
export async function writeOutline(
  writer: Writer,
  { title, slideCount }: { readonly title: string; readonly slideCount: number },
): Promise<{ outline: Outline; repairs: SlideRepair[] }> {
  const { chat, isStrong, passages, prompt, signal } = writer;
  const cover = OutlineEntry.parse({ title: clipped(title, titleLengthMax), kind: "cover" });
  const count = slideCount - 1;
  const repairs: SlideRepair[] = [];
  if (count < 1) return { outline: [cover], repairs };
  const focused = await focusOn(passages, prompt);
  const used = focused.length > 0 ? { ...writer, passages: focused } : writer;
  const withoutModel = (error: unknown): OutlineEntry[] => {
    repairs.push({ what: "Made the outline without the chat model", why: whyModelFailed(error) });
    return [];
  };
  let entries =
    chat !== null && isStrong && count <= titlesMax
      ? await outlineFromText(used, count, plannerOf(chat, `${title}\n${prompt}`)).catch(withoutModel)
      : [];
  if (entries.length === 0) entries = await outlineFromText(used, count);
  let whyFewer = "The materials don't have enough for more.";
  if (entries.length > 0 && focused.length === 0)
    repairs.push({
      what: "Used the materials as a whole",
      why: "None of their parts matches the topic that you entered.",
    });
  if (entries.length === 0 && chat !== null)
    try {
      entries = emptyEntries(
        await planTitles({ chat, signal }, `${title}\n${prompt}`, Math.min(count, titlesMax)),
      );
      whyFewer = "The chat model didn't come up with more.";
    } catch (error) {
      entries = withoutModel(error);
    }
  if (entries.length === 0) {
    entries = emptyEntries(usualParts.slice(0, count));
    repairs.push({
      what: "Made an outline for you to fill in",
      why: "There's no text to make slides from. Add your points, or choose materials.",
    });
  } else if (entries.length < count)
    repairs.push({ what: `Planned ${entries.length + 1} slides instead of ${slideCount}`, why: whyFewer });
  return { outline: [cover, ...entries], repairs };
}
