/** Turns TeX into MathML. In its own file, so that only pages with formulas load the library. */
import temml from "temml";
import "temml/dist/Temml-Local.css";
import { isSafeFormula } from "./safe-formula.ts";

/** Throws if the formula has a mistake. Commands that link or load something count as mistakes. */
export function drawFormula(tex: string, isBlock: boolean): Node[] {
  if (!isSafeFormula(tex)) throw new Error("the formula could freeze the page");
  const holder = document.createElement("span");
  temml.render(tex, holder, { displayMode: isBlock, throwOnError: true, trust: false, maxSize: [10, 100] });
  return [...holder.childNodes];
}
