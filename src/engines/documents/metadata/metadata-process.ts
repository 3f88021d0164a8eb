/** The process behind `withoutMetadata`. It only loads the library for its kind of file. */
import { notebookType } from "#shared/text/text-kinds.ts";
import { readerArguments, serveReader } from "../far-side.ts";
import { cleanImage } from "./image.ts";

const [type = "", keepsAllContent] = readerArguments();

await serveReader(async function* (bytes) {
  if (type.startsWith("image/")) yield cleanImage(bytes);
  else if (type === notebookType) yield (await import("./text.ts")).cleanNotebook(bytes);
  else if (type.startsWith("text/")) yield (await import("./text.ts")).cleanText(bytes);
  else if (type === "application/pdf") yield (await import("./pdf.ts")).cleanPdf(bytes);
  else yield (await import("./office.ts")).cleanOffice(bytes, keepsAllContent === "true");
});
