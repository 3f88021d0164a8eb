/** Finds the title that a document gives itself. */
import { type DocumentReader, documentFormatOf, readingTypeOf, UnreadableFile } from "../port.ts";

/**
 * The heading that a document starts with, or the first one on page 1 of a PDF. Null if there is none, or the file can't
 * be read. Titles in the file's properties are ignored, because they are often left over from a template.
 */
export async function titleOfDocument(
  documents: DocumentReader,
  file: { readonly path: string; readonly mediaType: string; readonly fileName: string },
  sentBy: string,
): Promise<string | null> {
  const type = readingTypeOf(file.mediaType, file.fileName);
  // The headings of a workbook are the names of its sheets.
  if (["xlsx", "ods"].includes(documentFormatOf(type) ?? "")) return null;
  let heading = "";
  try {
    await documents.readPassages(file.path, type, {
      purpose: "title",
      sentBy,
      async onPassages(passages) {
        const candidates = passages.filter(({ place }, at) => at === 0 || /^page=1(?!\d)/.test(place));
        heading = candidates.find((passage) => passage.heading !== "")?.heading ?? "";
        return passages.length === 0;
      },
    });
  } catch (error) {
    if (!(error instanceof UnreadableFile)) throw error;
  }
  const [title = ""] = heading.split(" › ");
  return title.trim() === "" ? null : title;
}
