/** A question's title. It's plain text, but often the start of the question, with its formulas. */
import { formulaPattern } from "../../../src/base/plain-text.ts";
import { Formula } from "../materials/pages/formula.tsx";
import "../materials/materials.css";

const aroundFormulas = new RegExp(`(${formulaPattern.source})`);

export function ItemTitle({ title }: { readonly title: string }) {
  return title
    .split(aroundFormulas)
    .map((part, at) =>
      at % 2 === 0 ? (
        part
      ) : (
        <Formula key={at} tex={part.replaceAll("$", "")} isBlock={false} scrolls={false} />
      ),
    );
}
