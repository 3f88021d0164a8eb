/** The text of chosen materials, for jobs that write questions or slides from it. */
import { z } from "zod";
import type { Services } from "#kernel/declare/services.ts";
import { idField } from "#slices/courses/api.ts";
import { readableOf, type Search, versionsOf } from "./access.ts";

const kind = "material";
const materialsMax = 50;
/** A book of about 1,000 pages. */
const passagesMax = 3_000;

/** The input field for choosing materials. */
export const materialIdsField = z
  .array(idField("a material"))
  .max(materialsMax, `Choose up to ${materialsMax} materials.`)
  .meta({ description: "The materials to use, in order." });

export type MaterialPassage = {
  readonly materialId: string;
  readonly title: string;
  /** Such as `page=3`. Empty for the whole material. */
  readonly place: string;
  /** The headings above it, joined by " › ". */
  readonly heading: string;
  readonly text: string;
  /** The same as `text` if it has no formatting. */
  readonly markdown: string;
};

/**
 * The passages in reading order, drafts included, so they are only for people who teach the course. Materials that
 * are removed or in another course give none. Throws while this node is still reading a file, so the job tries again.
 */
export async function passagesOfMaterials(
  run: Pick<Search, "read" | "now"> & { readonly services: Pick<Services, "textIndex" | "slices"> },
  { courseId, materialIds }: { readonly courseId: string; readonly materialIds: readonly string[] },
): Promise<MaterialPassage[]> {
  const { textIndex, slices } = run.services;
  const sources = [...new Set(materialIds)].map((sourceId) => ({ kind, sourceId }));
  const actor = { kind: "system", name: "job" } as const;
  const readable = await run.read((database) =>
    readableOf(database, { actor, now: run.now, slices }, sources),
  );
  const passages: MaterialPassage[] = [];
  for (const source of sources) {
    const material = readable.get(kind)?.get(source.sourceId);
    if (material?.courseId !== courseId) continue;
    const [progress] = await textIndex.progress([source]);
    const file = progress?.file;
    if (!progress || (material.sha256 && (file?.sha256 !== material.sha256 || file.state === "waiting")))
      throw new Error("A material is still being read.");
    const entries = await textIndex.entries(
      { ...source, versions: versionsOf(material) },
      { offset: 0, limit: passagesMax - passages.length },
    );
    for (const { part, place, heading, body: text, markdown = text } of entries)
      if (part !== "about")
        passages.push({ materialId: source.sourceId, title: material.title, place, heading, text, markdown });
  }
  return passages;
}
