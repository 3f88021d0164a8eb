/** Word documents. */
import mammoth from "mammoth";
import { escaped } from "#shared/html/tree.ts";
import { cleaned, idPrefix, imageWriter } from "./html.ts";
import type { ReadFormat } from "./read-document.ts";
import { redrawnWord } from "./word-drawings.ts";
import { codeStyle } from "./word-formatting.ts";

/** Mammoth uses the meaning of styles, not their look. These are the ones it doesn't know. */
const styleMap = [
  "p[style-name='Title'] => h1:fresh",
  "p[style-name='Subtitle'] => p > em:fresh",
  "u => u",
  `p.${codeStyle} => pre:separator('\\n')`,
];

export const readWord: ReadFormat = async (document) => {
  const write = imageWriter();
  const left: string[] = [];
  const redrawn = await redrawnWord(document);
  const { value } = await mammoth.convertToHtml(
    { buffer: redrawn.archive },
    {
      styleMap,
      idPrefix,
      externalFileAccess: false,
      convertImage: mammoth.images.imgElement(async (image) => {
        const bytes = await image.readAsBuffer();
        const src = /src="([^"]*)"/.exec(write({ mediaType: image.contentType, bytes }, ""))?.[1] ?? "";
        if (src === "") left.push(escaped(image.contentType));
        return { src };
      }),
    },
  );
  const html = redrawn
    .withDrawings(value)
    .replaceAll(/<input type="checkbox"( checked)?[^>]*>/g, (_, checked) => (checked ? "☒" : "☐"));
  return { html: cleaned(html), isCut: left.length > 0, isUnchecked: redrawn.isUnchecked };
};
