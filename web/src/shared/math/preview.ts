/** Typed mathematics as the server reads it. Only `usePreview` loads this, so that other pages don't get the grammar. */
import { asTex } from "../../../../src/shared/math/as-tex.ts";
import { hasDecimalComma, type ReadingContext, readMath } from "../../../../src/shared/math/read.ts";

/** The reading and each suggestion in TeX, which is empty for a text that is unclear. */
export function previewOf(typed: string, context: ReadingContext) {
  const usesComma = context.language !== undefined && hasDecimalComma(context.language);
  function read(source: string) {
    const { tree, unclear, suggestions } = readMath(source, context);
    return { source, tex: tree === null ? "" : asTex(tree, usesComma), unclear, suggestions };
  }
  const { tex, unclear, suggestions } = read(typed);
  return { tex, unclear, suggestions: suggestions.map(read) };
}
