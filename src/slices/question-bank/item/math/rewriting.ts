/** In "Factor x² − 5x + 6", the question itself has the key's value. What it asks for is the key's form. */
import { readMath } from "#shared/math/read.ts";
import type { Tree } from "#shared/math/tree.ts";
import type { Setting } from "./doubts.ts";
import { compareAnswers } from "./equivalence.ts";
import { hasForm } from "./forms.ts";

const [textLengthMax, expressionLengthMax, expressionsMax] = [2_000, 200, 12];

/** Letters are a word of the sentence unless they touch a number, a bracket or an operator. */
const word = /(?<![\\\p{L}\d^({)+*/−-]|[+*/=−-] )\p{L}{2,}(?![\p{L}\d^({+*/−-]| [+*/=−-] )/u;
const sentenceSigns = /[\n?=]|[.,:;](?:\s|$)|\[\[[\w-]+\]\]/;

/** What may be mathematics in a question, with or without dollar signs. */
function expressionsIn(text: string): string[] {
  return text
    .slice(0, textLengthMax)
    .split(/\$\$?|`/)
    .flatMap((piece, at) => (at % 2 === 1 ? piece : piece.split(word)))
    .flatMap((piece) => piece.split(sentenceSigns))
    .map((piece) => piece.trim())
    .filter((piece) => /[\d^+*/\\²³−-]/.test(piece) && piece.length <= expressionLengthMax)
    .slice(0, expressionsMax);
}

/** Whether the question shows the key's value in another form, and the answer doesn't have the key's form either. */
export function mayBeUnchanged(key: Tree, answer: Tree, text: string, setting: Setting): boolean {
  const lacking = (["factored", "expanded", "simplified"] as const).filter(
    (form) => hasForm(form, key, key) && !hasForm(form, key, answer),
  );
  if (lacking.length === 0) return false;
  return expressionsIn(text).some((expression) => {
    const { tree } = readMath(expression, { variables: setting.names, isKey: true });
    return (
      tree !== null &&
      compareAnswers(key, tree, setting) === "same" &&
      lacking.some((form) => !hasForm(form, key, tree))
    );
  });
}
