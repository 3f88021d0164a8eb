/** Anyone can post a formula, and a few dozen characters of TeX can fill its readers' memory. */

/** Commands that define others, or that could put one together behind the checks below. */
const macro =
  /\\(?:@|(?:[gex]?def|(?:future)?let|(?:new|renew|provide)command|expandafter|TextOrMath)(?![a-z]))/;
/** An environment must have its name spelled out. Those that take a number of columns get at most 99. */
const oddEnvironment = /\\begin(?![a-z])(?! ?\{(?:(?![a-z]*at\b)[a-z]+\*?\}|[a-z]+\*?\} ?\{\d{1,2}\}))/i;
/** Temml draws their argument up to three times, so nesting them multiplies it. */
const copying = /\\(?:cancelto|(?:math)?llap|equilibrium)/g;
const growthMax = 30;

/** Whether the drawn formula stays in proportion to its text. */
export function isSafeFormula(tex: string): boolean {
  const count = (pattern: RegExp) => tex.match(pattern)?.length ?? 0;
  // Short rows are filled up with cells.
  const cells = count(/&/g) * count(/\\(?:\\|cr|newline)/g);
  const size = (tex.length + cells) * 3 ** count(copying);
  return size <= growthMax * tex.length && !macro.test(tex) && !oddEnvironment.test(tex);
}
