/** Compares how the lines of a sheet begin. Proposals, warnings and the kind of a new bar all go by this. */

import type { Strip } from "#engines/documents/cutting/strips.ts";
import { foldText } from "../../base/folding.ts";
import type { PlacedMark } from "./spans.ts";

/** `number`: the same words and signs around a number or letter. `word`: the same first word. `look`: only the same look. */
export type Likeness = "number" | "word" | "look";

/** The number or letter of a line, which can be empty, and what follows it. */
export interface Beginning {
  readonly label: string;
  readonly rest: string;
}

/** A letter only counts with a sign after it, or "A train" would begin a series. */
const numbered =
  /^(?<lead>[^\p{L}\p{N}]{0,3})(?<words>(?:\p{L}{1,20}[.°º]? ?[#№-]? ?){0,3}?)\(?(?<label>\d{1,3}(?:\.\d{1,3}){0,2}(?!\d|,\d)|(?<!\p{L})(?:[IVX]{2,5}|[ivx]{2,5}|\p{L})(?= ?[^\p{L}\p{N}\s'’,=(]|$))(?<close>(?: ?[.):\]/°º–—-]){0,3})(?<rest>.*)/su;
const firstWord = /^(?<word>[^\p{L}\p{N}\s]|\p{L}{1,30})(?<close> ?[.:)–—-]|$)?(?<rest>.*)/su;

/** Lines that begin alike have the same shape. Null if the text doesn't begin in this way. */
export function shapeOf(text: string, by: Likeness): (Beginning & { readonly shape: string }) | null {
  const line = text.slice(0, 200).trim();
  if (by === "look") return { shape: "", label: "", rest: line };
  const found = (by === "number" ? numbered : firstWord).exec(line)?.groups;
  if (found === undefined) return null;
  const { lead = "", words = "", word = "", label = "", close, rest = "" } = found;
  if (by === "word") {
    const isSetOff = close !== undefined || !/\p{L}/u.test(word);
    return { shape: `${foldText(word)}${isSetOff ? ":" : ""}`, label, rest: rest.trim() };
  }
  const letters = foldText(words).replaceAll(/\P{L}/gu, "");
  const counter = /\d/.test(label)
    ? label.replaceAll(/\d+/g, "0")
    : label === label.toLowerCase()
      ? "a"
      : "A";
  // People type "1.", "1-" and "1.-" on the same sheet.
  const sign = letters !== "" || !close ? "" : close.includes(")") ? ")" : ".";
  return { shape: `${lead.replaceAll(/[\s(]/g, "")}${letters} ${counter}${sign}`, label, rest: rest.trim() };
}

/** The shape of a label that stands alone, such as "(iii)", or else of the first word. Empty if a line has neither. */
export function firstWordOf(strip: Strip | undefined): string {
  const text = strip?.text ?? "";
  const label = shapeOf(text, "number")?.shape;
  return label?.startsWith(" ") ? label : (shapeOf(text, "word")?.shape ?? "");
}

type Mark = Pick<PlacedMark, "at" | "kind">;

/** The most common kind among the marks whose line begins like the line at `at`, if there are any. `marks` are those of the same file. */
export function kindLike(
  at: number,
  marks: readonly Mark[],
  strips: readonly Strip[],
): Mark["kind"] | undefined {
  const word = firstWordOf(strips[at]);
  const alike = marks.filter(
    (mark) => word !== "" && mark.kind !== "figure" && firstWordOf(strips[mark.at]) === word,
  );
  const [[kind] = []] = [...Map.groupBy(alike, (mark) => mark.kind)].sort(
    ([, one], [, other]) => other.length - one.length,
  );
  return kind;
}
