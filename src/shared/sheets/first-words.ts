/** What a sheet's own marks say about a line that has none: most often, it's like the marked lines that begin with the same word. */
import type { Strip } from "#engines/documents/cutting/strips.ts";
import type { PlacedMark } from "./spans.ts";

/** All numbers are the same word, and so are all short labels, such as "(b)" and "(iii)". Empty if a line has no text. */
export function firstWordOf(strip: Strip | undefined): string {
  const [word = ""] = (strip?.text ?? "").toLowerCase().split(/\s/, 1);
  return word.replaceAll(/\d+/g, "1").replace(/^(\(?)\p{L}{1,4}\)$/u, "$1a)");
}

type Mark = Pick<PlacedMark, "at" | "kind">;

/** The kind of most marks whose line begins like the one at `at`, if there are any. `marks` are those of the file. */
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
