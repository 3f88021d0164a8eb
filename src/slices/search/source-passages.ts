/** The text of chosen things, for jobs that write questions or slides from it. */
import { hash } from "node:crypto";
import { NotYet } from "#kernel/declare/job.ts";
import type { Services } from "#kernel/declare/services.ts";
import { readableOf, type Search, versionsOf } from "./access.ts";

/** A book of about 1,000 pages. */
const passagesMax = 3_000;

/** This node's index is behind. Try again in a moment. */
export class StillReading extends NotYet {
  override readonly name = "StillReading";
  override readonly message = "A file is still being read.";
}

export type IndexedPassage = {
  readonly sourceId: string;
  readonly title: string;
  /** Such as `page=3`. Empty for the whole thing. */
  readonly place: string;
  /** The headings above it, joined by " › ". */
  readonly heading: string;
  readonly text: string;
  /** The same as `text` if it has no formatting. */
  readonly markdown: string;
};

/**
 * The passages in reading order, drafts included, so they are only for people who teach the course. Things that
 * are removed or in another course give none. Throws while this node is still reading a file, so the job tries again.
 */
export async function passagesOfSources(
  run: Pick<Search, "read" | "now"> & { readonly services: Pick<Services, "textIndex" | "slices"> },
  {
    courseId,
    kind,
    sourceIds,
  }: { readonly courseId: string; readonly kind: string; readonly sourceIds: readonly string[] },
): Promise<IndexedPassage[]> {
  const { textIndex, slices } = run.services;
  const sources = [...new Set(sourceIds)].map((sourceId) => ({ kind, sourceId }));
  const actor = { kind: "system", name: "job" } as const;
  const readable = await run.read((database) =>
    readableOf(database, { actor, now: run.now, slices }, sources),
  );
  const passages: IndexedPassage[] = [];
  for (const source of sources) {
    const found = readable.get(kind)?.get(source.sourceId);
    if (found?.courseId !== courseId) continue;
    const [progress] = await textIndex.progress([source]);
    const file = progress?.file;
    if (!progress || (found.sha256 && (file?.sha256 !== found.sha256 || file.state === "waiting")))
      throw new StillReading();
    const entries = await textIndex.entries(
      { ...source, versions: versionsOf(found) },
      { offset: 0, limit: passagesMax - passages.length },
    );
    for (const { part, place, heading, body: text, markdown = text } of entries)
      if (part !== "about")
        passages.push({ sourceId: source.sourceId, title: found.title, place, heading, text, markdown });
  }
  return passages;
}

/** The same on every node, as long as the text doesn't change. */
export function passageIdOf({ text }: IndexedPassage): string {
  return hash("sha256", text, "base64url").slice(0, 12);
}
