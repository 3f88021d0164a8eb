/** Pure functions that learn from a sheet's marks how its problems, parts and solutions begin, so that this can be applied to later sheets. */
import { contentOf, isBlank, type Span } from "#shared/sheets/spans.ts";
import { joinedLooks, type Looks, looksOf } from "./looks.ts";
import { type Mark, nearestStripOf, type SheetFiles, spansIn } from "./marks.ts";
import { beginningOf, type Opening, openingOf } from "./openings.ts";

/**
 * An `announcement` comes right after what it solves, as "Solution:" does. A `solution` is printed apart from its problem, and a
 * `partSolution` is the solution of one part, inside such a solution.
 */
export type Convention = "problem" | "part" | "announcement" | "solution" | "partSolution";
export type Conventions = Partial<Readonly<Record<Convention, Opening> & { looks: Looks }>>;

/** More marks of one kind wouldn't change which opening is the usual one. */
const examplesMax = 8;

/** The convention that one mark is an example of, and how its line begins. Null if the mark gives no pattern for finding similar lines. */
export function lessonOf(
  mark: Mark,
  marks: readonly Mark[],
  files: SheetFiles,
): { readonly convention: Convention; readonly opening: Opening } | null {
  const { strips } = files[mark.file];
  const strip = strips[mark.at];
  if (strip === undefined || mark.offset > 0) return null;
  const lesson = (convention: Convention, ways: readonly Opening["by"][] = ["number", "word", "look"]) => {
    const around =
      mark.kind === "solution" ? strips.slice(0, mark.at).toReversed() : strips.slice(mark.at + 1);
    const others = around.filter((each) => !isBlank(each)).slice(0, 1);
    const opening = openingOf(strip, strips, { ways, others });
    return opening && { convention, opening };
  };
  if (mark.kind === "problem") return lesson("problem");
  // In "1. (a) Show that", the line begins with the problem.
  if (mark.kind === "part")
    return marks.some(({ kind, at }) => kind === "problem" && at === mark.at) ? null : lesson("part");
  const target = marks.find(({ markId }) => markId === mark.solves);
  if (mark.kind !== "solution" || target === undefined) return null;
  const isLaterStep = marks.some(
    ({ kind, file, at, solves }) =>
      kind === "solution" && file === mark.file && solves === mark.solves && at < mark.at,
  );
  if (isLaterStep) return null;
  const byNumber = openingOf(strip, strips, { ways: ["number"], others: [] });
  const label = byNumber && beginningOf(strip, byNumber)?.label;
  if (target.kind === "part" && label === target.label) return lesson("partSolution", ["number"]);
  if (solutionsUnderProblems(marks, files).some(({ markId }) => markId === mark.markId))
    return lesson("announcement", ["word", "look"]);
  if (label && /\d/.test(label) === /\d/.test(target.label)) return lesson("solution", ["number"]);
  return lesson("announcement", ["word"]) ?? lesson("solution", ["look"]);
}

/** The solutions with no other problem between them and the one that they solve. */
export function solutionsUnderProblems(marks: readonly Mark[], files: SheetFiles): Span<Mark>[] {
  const asked = new Set<number>();
  return spansIn(marks, files).filter(({ file, kind, markId, solves }) => {
    if (kind === "problem") asked.clear();
    if (kind === "problem" || kind === "part") asked.add(markId);
    return file === "problems" && kind === "solution" && asked.has(solves);
  });
}

/** How solutions look different from questions. If the instructor marked any, only those count. Otherwise, most must show a difference. */
function usualLooks(marks: readonly Mark[], files: SheetFiles): Looks | null {
  const { strips } = files.problems;
  const spans = spansIn(marks, files).filter(({ kind }) => kind === "problem" || kind === "part");
  // A numbered line that continues colored text can be in a solution.
  const firstLines = spans.flatMap((span) => {
    const at = nearestStripOf(span, strips);
    const strip = strips[at];
    return strip === undefined || (strip.hue && strip.hue === strips[at - 1]?.hue) ? [] : strip;
  });
  const solutions = solutionsUnderProblems(marks, files);
  const own = solutions.filter(({ isProposed }) => !isProposed);
  const examples = (own.length > 0 ? own : solutions).slice(0, examplesMax);
  const shown = examples.flatMap((solution) => {
    const asked = spans
      .filter(({ markId }) => markId === solution.solves)
      .flatMap((span) => contentOf(strips, span));
    // Where a word announces each solution, a change of font is more likely emphasis.
    const countsFonts = !solution.isProposed && lessonOf(solution, marks, files)?.opening.by !== "word";
    return looksOf([...asked, ...firstLines], contentOf(strips, solution), countsFonts) ?? [];
  });
  return own.length > 0 || 2 * shown.length > examples.length ? joinedLooks(shown) : null;
}

/** The usual opening of each kind. The instructor's own marks come first. */
export function conventionsOf(marks: readonly Mark[], files: SheetFiles): Conventions {
  const byKind = Map.groupBy(
    marks.toSorted((one, other) => Number(one.isProposed) - Number(other.isProposed)),
    ({ kind }) => kind,
  );
  const lessons = [...byKind.values()]
    .flatMap((alike) => alike.slice(0, examplesMax))
    .flatMap((mark) => {
      const lesson = lessonOf(mark, marks, files);
      return lesson === null ? [] : { ...lesson, isOwn: !mark.isProposed };
    });
  const series = Map.groupBy(
    lessons,
    ({ convention, opening }) => `${convention} ${opening.by} ${opening.shape}`,
  );
  const usual = [...series.values()]
    .filter((alike) =>
      alike.some(({ convention, opening, isOwn }) =>
        // Uncolored lines often look alike by chance, so an opening that is known only by its look needs more evidence.
        opening.by === "look" && !opening.example.hue
          ? alike.length > 1 && (isOwn || convention === "problem")
          : alike.length > 1 || isOwn,
      ),
    )
    .sort((one, other) => one.length - other.length)
    .flatMap((alike) => alike.slice(0, 1));
  const looks = usualLooks(marks, files);
  return {
    ...Object.fromEntries(usual.map(({ convention, opening }) => [convention, opening])),
    ...(looks && { looks }),
  };
}
