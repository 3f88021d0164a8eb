/** Pairs the files of a folder into tests: `1.in` and `1.out`, `input/a.txt` and `output/a.txt`, or `input1.txt` and `expected1.txt`. */

/** The endings and words of Kattis, DOMjudge, HackerRank and CMS. No letter touches them, so `main` has no `in`. */
const inputWord = /(?<!\p{L})(?:std)?in(?:puts?)?(?!\p{L})/giu;
const outputWord = /(?<!\p{L})(?:(?:expected[_-]?)?(?:std)?out(?:puts?)?|expected|ans(?:wers?)?)(?!\p{L})/giu;

const collator = new Intl.Collator(undefined, { numeric: true });

/** What is left of a path without the words for its role. Both files of a test have the same. */
const keyOf = (path: string) =>
  path
    .replace(/\.txt$/i, "")
    .replaceAll(outputWord, " ")
    .replaceAll(inputWord, " ")
    .replaceAll(/[\s_./-]+/g, " ")
    .trim();

/** The role that is named last decides, because a test can be called `out-of-range.in`. */
function roleOf(path: string) {
  const lastAt = (word: RegExp) => [...path.matchAll(word)].at(-1)?.index ?? -1;
  const [input, output] = [lastAt(inputWord), lastAt(outputWord)];
  return input === output ? null : input > output ? "input" : "expected";
}

/** A test without `expected` can be recorded from the solution. `unused` are the files that belong to no test. */
export function pairFiles<File extends { readonly path: string }>(files: readonly File[]) {
  const sorted = files.toSorted((one, other) => collator.compare(one.path, other.path));
  const pairs = [...Map.groupBy(sorted, ({ path }) => keyOf(path))].flatMap(([name, same]) => {
    const input = same.find(({ path }) => roleOf(path) === "input");
    return input === undefined
      ? []
      : { name, input, expected: same.find(({ path }) => roleOf(path) === "expected") };
  });
  const used = new Set(pairs.flatMap(({ input, expected }) => [input, expected]));
  return { pairs, unused: sorted.filter((file) => !used.has(file)) };
}
