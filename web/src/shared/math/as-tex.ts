/** Typed mathematics as the server reads it. In its own file, so that the parser only loads once someone types. */
import { LatexSyntax } from "@cortex-js/compute-engine/latex-syntax";
import { mathSource } from "../../../../src/shared/text/typed-math.ts";

const syntax = new LatexSyntax({ parseStrict: false, prettify: false });

/** Null if it has a mistake. */
export function asTex(typed: string): string | null {
  const source = mathSource(typed);
  const tree = source === null ? null : syntax.parse(source);
  if (tree === null || JSON.stringify(tree).includes('"Error"')) return null;
  // Only the library itself knows these names.
  return syntax
    .serialize(tree)
    .replaceAll("\\exponentialE", "e")
    .replaceAll("\\imaginaryI", "i")
    .replaceAll("\\lb", "\\log_2");
}
