/** Pictures of slides, for a chat model that can see. */
import { LRUCache } from "lru-cache";
import { minuteMs } from "#base/time-units.ts";
import { pagePictures } from "#engines/documents/page-pictures.ts";
import { UnreadableFile } from "#engines/documents/port.ts";
import type { ChatImage } from "#engines/language-models/port.ts";
import { pageOfSlide } from "#slices/materials/api.ts";
import type { Passage } from "#slices/search/api.ts";
import type { ToolContext } from "./bind-tools.ts";

type Page = NonNullable<Awaited<ReturnType<typeof pageOfSlide>>>;

/** The size of a slide's picture, at which small print is still readable. */
const pixels = 1_024;
/** After this, the model only gets the slides' text. The pictures are still made, for the next question. */
const waitMsMax = 5_000;
/** Most have about 100 kB. Only a photo of noise has more than this. */
const pictureBytesMax = 2 * 1024 ** 2;

/** A class asks about the same few slides. One that couldn't be drawn is null, until it expires. */
const drawn = new LRUCache<string, Promise<ChatImage | null>>({ max: 64, ttl: 30 * minuteMs });
const keyOf = ({ sha256, page }: Page) => `${sha256} ${page}`;

/** Each picture is drawn from the same version of the file as its passage, so anyone who may read the passage may see the picture. */
export async function slidePictures(
  context: ToolContext,
  slides: readonly Passage[],
): Promise<(ChatImage | null)[]> {
  const pages = await context.read((database) =>
    Array.fromAsync(slides, (each) => pageOfSlide(database, each)),
  );
  const missing = pages.flatMap((each) => (each === null || drawn.has(keyOf(each)) ? [] : each));
  for (const [sha256, ofFile] of Map.groupBy(missing, (each) => each.sha256)) {
    const drawing = draw(context, sha256, ofFile);
    for (const [at, page] of ofFile.entries())
      drawn.set(
        keyOf(page),
        drawing.then((pictures) => imageOf(pictures[at])),
      );
  }
  const late = Promise.withResolvers<null>();
  const cancel = context.clock.after(waitMsMax, () => late.resolve(null));
  const waiting = pages.map((each) => Promise.race([each && (drawn.get(keyOf(each)) ?? null), late.promise]));
  return Promise.all(waiting).finally(cancel);
}

/** None if it fails: the text is enough for an answer. Only a broken file is remembered. */
async function draw(
  { services: { blobs, documents } }: ToolContext,
  sha256: string,
  ofFile: readonly Page[],
): Promise<Buffer[]> {
  try {
    const wanted = { pages: ofFile.map(({ page }) => page), pixels };
    return await pagePictures(
      documents,
      await blobs.localPath(sha256),
      wanted,
      AbortSignal.timeout(minuteMs),
    );
  } catch (error) {
    if (!(error instanceof UnreadableFile)) for (const page of ofFile) drawn.delete(keyOf(page));
    return [];
  }
}

function imageOf(png: Buffer | undefined): ChatImage | null {
  if (png === undefined || png.length > pictureBytesMax) return null;
  return { mediaType: "image/png", base64: png.toString("base64"), isSlide: true };
}
