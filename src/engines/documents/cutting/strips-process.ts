/** The process behind `readStrips`. It only loads the libraries for its kind of file. */

import { readerArguments, serveReader } from "../far-side.ts";
import { type Picture, type StripChunk, stripLimits } from "./cut.ts";
import type { StrippedFile } from "./strips.ts";

await serveReader(async function* (bytes): AsyncGenerator<StripChunk> {
  const [type = ""] = readerArguments();
  const reading: AsyncGenerator<Picture, StrippedFile | null> =
    type === "application/pdf"
      ? (await import("./pdf-strips.ts")).stripsOfPdf(bytes)
      : (await import("./text-strips.ts")).stripsOfText(bytes, type);
  for (let count = 0; count <= stripLimits.pictures; count++) {
    const step = await reading.next();
    if (!step.done) yield { picture: step.value };
    else {
      const file = step.value;
      const characters =
        file?.strips.reduce((sum, { text, markdown }) => sum + text.length + markdown.length, 0) ?? 0;
      if (file === null || file.strips.length > stripLimits.strips || characters > stripLimits.characters)
        break;
      return yield { file };
    }
  }
  yield { isTooLong: true };
});
