/** Where a slide can be drawn from. */

import { type Database, tablesOf } from "#engines/store/port.ts";
import { readPlace } from "#shared/place-address.ts";
import type { MaterialsTables } from "../tables.ts";
import { slidesOf } from "./convert-slides.ts";

/**
 * The PDF and the page with the slide at `place`, in the file whose SHA-256 is `version`. Null for a deck that has no
 * PDF. It checks no access.
 */
export async function pageOfSlide(
  database: Database,
  { version: sha256, place }: Readonly<Record<"version" | "place", string>>,
): Promise<{ readonly sha256: string; readonly page: number } | null> {
  const found = readPlace(place);
  if (found?.kind === "page") return { sha256, page: found.number };
  if (found?.kind !== "slide") return null;
  const slides = await slidesOf(tablesOf<MaterialsTables>(database), { sha256, title: "" });
  const page = (slides?.numbers.indexOf(found.number) ?? -1) + 1;
  return slides === null || page === 0 ? null : { sha256: slides.pdf.sha256, page };
}
