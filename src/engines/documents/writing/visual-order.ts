/** A PDF paints from left to right, so lines with Hebrew or Arabic are put in that order first (Unicode's UAX #9). */
import { createRequire } from "node:module";
import type { Bidi } from "bidi-js";
import { type FontRun, runsOf } from "./fonts.ts";
import type { Line } from "./line.ts";

// Its types describe an ES module, but Node loads it as CommonJS.
const bidi: Bidi = createRequire(import.meta.url)("bidi-js")();

/** The runs of a line from left to right, each as fontkit must get it. */
export function visualRuns({
  text,
  face = "regular",
  isRtl,
}: Pick<Line, "text" | "face" | "isRtl">): FontRun[] {
  if (!isRtl && !/[\p{Script=Hebrew}\p{Script=Arabic}]/u.test(text)) return runsOf(text, face);
  const embedding = bidi.getEmbeddingLevels(text, isRtl ? "rtl" : "ltr");
  const spans: { level: number; from: number; to: number }[] = [];
  for (const at of bidi.getReorderedIndices(text, embedding)) {
    const level = embedding.levels[at] ?? 0;
    const last = spans.at(-1);
    if (last?.level === level && at === last.to) last.to++;
    else if (last?.level === level && at === last.from - 1) last.from--;
    else spans.push({ level, from: at, to: at + 1 });
  }
  return spans.flatMap(({ level, from, to }) => {
    const goesLeft = level % 2 === 1;
    const characters = Array.from(
      text.slice(from, to),
      (each) => (goesLeft && bidi.getMirroredCharacter(each)) || each,
    );
    // pdfkit sets word after word from the left, so each word is its own run.
    const runs = characters
      .join("")
      .split(/( )/)
      .flatMap((word) => runsOf(word, face));
    // fontkit chooses the direction by the script, which is wrong for punctuation and Arabic digits.
    for (const run of runs)
      if ((run.font.layout(run.text).direction === "rtl") !== goesLeft)
        run.text = [...run.text].reverse().join("");
    return goesLeft ? runs.reverse() : runs;
  });
}
