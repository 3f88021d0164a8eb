/** Decides which slides are in a file, and says what is left out. */
import type { Kysely } from "kysely";
import { openToAllStudents } from "#slices/materials/api.ts";
import type { Slide } from "../content/slide.ts";
import { slidesOf } from "../slides/slides.ts";
import type { DeckRow, SlidesTables } from "../tables.ts";

export async function exportedSlides(
  db: Kysely<SlidesTables>,
  deck: DeckRow,
  { isForStudents, now }: { readonly isForStudents: boolean; readonly now: number },
): Promise<{ slides: Slide[]; warnings: string[] }> {
  const rows = await slidesOf(db, deck.id).select("content").execute();
  const written = rows.flatMap(({ content }) => content ?? []);
  const warnings = written.length < rows.length ? ["Slides that aren't written yet are left out."] : [];
  if (!isForStudents) return { slides: written, warnings };
  const materialIds = [
    ...new Set(written.flatMap(({ sources }) => sources.map(({ materialId }) => materialId))),
  ];
  const open = await openToAllStudents(db, deck.course_id, { materialIds, now });
  const closedIn = (slide: Slide) => slide.sources.filter(({ materialId }) => !open.has(materialId));
  const slides = written.filter((slide) => slide.quote === undefined || closedIn(slide).length === 0);
  if (slides.length < written.length)
    warnings.push("Quote slides from materials that not all students can open are left out.");
  const titles = [...new Set(slides.flatMap(closedIn).map(({ title }) => `“${title}”`))];
  if (titles.length > 0)
    warnings.push(
      `Not all students can open ${titles.slice(0, 10).join(", ")}. Some slides repeat text from there, so check them first.`,
    );
  return { slides, warnings };
}
