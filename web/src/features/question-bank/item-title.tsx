/** A question's title. It's plain text, but often the start of the question, with its formulas. */
import type { ReactNode } from "react";
import { formulaPattern } from "../../../../src/shared/text/plain-text.ts";
import { Formula } from "../../shared/markdown/formula.tsx";
import "../../shared/markdown/markdown.css";

const formulas = new RegExp(formulaPattern.source, "g");

export function ItemTitle({ title }: { readonly title: string }) {
  const parts: ReactNode[] = [];
  let end = 0;
  for (const { 0: formula, index } of title.matchAll(formulas)) {
    const tex = formula.replaceAll("$", "");
    parts.push(title.slice(end, index), <Formula key={index} tex={tex} isBlock={false} scrolls={false} />);
    end = index + formula.length;
  }
  return [...parts, title.slice(end)];
}
