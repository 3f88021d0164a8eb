/**
 * Proposes modules for a term's files, from their folders and from the numbers in their names. It relies on no particular words
 * or language.
 */
import { cleanLine, foldText } from "../../../../../src/base/folding.ts";

/** A file's folders, and then its name. */
export type Path = readonly string[];

export interface ProposedModule<File> {
  /** Empty for the files outside all modules. */
  readonly title: string;
  /** `folder` is where a file was below the module's own folder, such as `solutions`. */
  readonly files: readonly (File & { readonly folder: string })[];
}

/** A number in a name, with the word before it: `Week` and 3. */
interface Mark {
  readonly word: string;
  /** The word without case and accents. Marks that share it are a series. */
  readonly series: string;
  readonly number: number;
  readonly title: string;
}

/** A few numbered files among many others are versions or parts, and not the weeks of a term. */
const numberedShareMin = 1 / 3;
/** A series joins the main one if it has this share of its numbers: sheets 1 to 11 go with lectures 1 to 12, but exams 1 and 2 don't. */
const sharedNumbersMin = 2 / 3;
const titleLengthMax = 200;

const collator = new Intl.Collator(undefined, { numeric: true });
const withSpaces = (name: string) => name.replaceAll(/[\s_\-.]+/g, " ").trim();
const naturally = (one: string, other: string) => collator.compare(withSpaces(one), withSpaces(other));

/** Equal for titles that name the same module, such as `Week 3` and `week_03`. A period between digits counts, so `1.1` isn't `1-1`. */
export function nameKey(title: string): string {
  return foldText(title)
    .split(/(?<=\d)\.(?=\d)/)
    .map(withSpaces)
    .join(".")
    .replaceAll(/(?<!\d)0+(?=\d)/g, "")
    .replaceAll(/(?<=\p{L}) (?=\d)/gu, "");
}

/** The modules in natural order, with the files outside all modules first. `existing` are the course's modules. */
export function proposeModules<File extends { readonly path: Path }>(
  given: readonly File[],
  existing: readonly string[] = [],
): ProposedModule<File>[] {
  const files = given.toSorted((one, other) => byPath(one.path, other.path));
  const placeOf = placesOf(
    files.map(({ path }) => path),
    existing,
  );
  const placed = files.map((file) => ({ file, ...placeOf(file.path) }));
  return [...Map.groupBy(placed, ({ title }) => nameKey(title)).values()]
    .map((group) => ({
      title: cleanLine((group[0]?.title ?? "").replaceAll(/\p{Cc}/gu, " ")).slice(0, titleLengthMax),
      files: group.map(({ file, depth }) => ({ ...file, folder: file.path.slice(depth, -1).join("/") })),
    }))
    .sort((one, other) => naturally(one.title, other.title));
}

/** Natural order, with a folder's own files before those of its subfolders. */
export function byPath(one: Path, other: Path): number {
  const at = one.findIndex((name, index) => name !== other[index]);
  if (at === -1) return 0;
  const isInFolder = (path: Path) => Number(at < path.length - 1);
  return isInFolder(one) - isInFolder(other) || naturally(one[at] ?? "", other[at] ?? "");
}

/** Gives a file's module, and how many folders of its path that stands for. */
function placesOf(paths: readonly Path[], existing: readonly string[]) {
  let depth = 0;
  while (
    paths.length > 0 &&
    paths.every((path) => path.length > depth + 1 && path[depth] === paths[0]?.[depth])
  )
    depth++;
  const wrappers = paths[0]?.slice(0, depth) ?? [];
  const known = wrappers.findLastIndex((name) => continuesCourse(name, existing));
  if (known !== -1) return () => ({ title: wrappers[known] ?? "", depth: known + 1 });

  const inFolders = paths.filter((path) => path.length > depth + 1);
  const byFolder = placesByFolder(inFolders, depth);
  const loose = paths.filter((path) => path.length === depth + 1).map(stemOf);
  const byNumber = titlesByNumber(
    loose,
    [...new Set([...byFolder.values()].map(({ title }) => title))],
    existing,
  );
  // A folder with nothing to divide it by is one module.
  const rest = byFolder.size + byNumber.size === 0 ? (wrappers.at(-1) ?? "") : "";
  return (path: Path) => byFolder.get(path) ?? { title: byNumber.get(stemOf(path)) ?? rest, depth };
}

const stemOf = (path: Path) => (path.at(-1) ?? "").replace(/\.\p{L}[\p{L}\d]*$/u, "");

/** Whether a folder has the name of a module, or is one more in a series of modules. */
function continuesCourse(folder: string, existing: readonly string[]): boolean {
  const series = marksIn(folder)[0]?.series;
  return existing.some(
    (title) =>
      nameKey(title) === nameKey(folder) || (Boolean(series) && marksIn(title)[0]?.series === series),
  );
}

/** Each top folder is a module, unless it's the only one or collects numbered ones: `Labs/Week 1` becomes `Labs: Week 1`. */
function placesByFolder(paths: readonly Path[], depth: number) {
  const places = new Map<Path, { readonly title: string; readonly depth: number }>();
  const byTop = Map.groupBy(paths, (path) => path[depth] ?? "");
  const numberedTops = seriesAmong([...byTop.keys()]);
  for (const [top, inTop] of byTop) {
    const subfolderOf = (path: Path) => (path.length > depth + 2 ? path[depth + 1] : undefined);
    const subfolders = [...new Set(inTop.flatMap((path) => subfolderOf(path) ?? []))];
    const isOnlyTop = byTop.size === 1 && subfolders.length > 1;
    const modules = isOnlyTop ? new Set(subfolders) : seriesAmong(numberedTops.has(top) ? [] : subfolders);
    for (const path of inTop) {
      const subfolder = subfolderOf(path) ?? "";
      // The top folder stays in the title, because it may be all that tells solutions from exercises.
      if (modules.has(subfolder)) places.set(path, { title: `${top}: ${subfolder}`, depth: depth + 2 });
      else places.set(path, { title: top, depth: depth + 1 });
    }
  }
  return places;
}

/** The modules of files that are in no folder, by their names. Those without a module are left out. */
function titlesByNumber(names: readonly string[], folders: readonly string[], existing: readonly string[]) {
  const titles = new Map<string, string>();
  // A number without a word before it ("3" rather than "Week 3") isn't enough to match a module that has its name from elsewhere.
  const isSame = (one: Mark, other?: Mark) =>
    one.series !== "" && one.series === other?.series && one.number === other.number;
  for (const name of names) {
    const marks = marksIn(name);
    const title = [...folders, ...existing].find((each) =>
      marks.some((mark) => isSame(mark, marksIn(each)[0])),
    );
    if (title !== undefined) titles.set(name, title);
  }
  const marks = [...seriesAmong(names)];
  if (marks.length < numberedShareMin * new Set(names).size) return titles;
  const numbersOf = (series: typeof marks) => new Set(series.map(([, mark]) => mark.number));
  const [main = [], ...others] = [...Map.groupBy(marks, ([, mark]) => mark.series).values()].sort(
    (one, other) => numbersOf(other).size - numbersOf(one).size || other.length - one.length,
  );
  const ofNumber = new Map<number, string>();
  for (const [number, same] of Map.groupBy(main, ([, mark]) => mark.number)) {
    const named = same.map(([name, { word, title }]) => titles.get(name) ?? (word && title)).find(Boolean);
    ofNumber.set(number, named ?? (sharedStart(same.map(([name]) => name)) || String(number)));
  }
  for (const series of [main, ...others]) {
    const numbers = numbersOf(series);
    const joins = numbers.isSubsetOf(ofNumber) && numbers.size >= sharedNumbersMin * ofNumber.size;
    for (const [name, { word, number }] of series) {
      const title = joins ? ofNumber.get(number) : word;
      if (title && !titles.has(name)) titles.set(name, title);
    }
  }
  return titles;
}

/** The words that all names begin with: `01-light` for `01-light-notes` and `01-light-slides`. */
function sharedStart(names: readonly string[]): string {
  const [first = [], ...others] = names.map((name) => name.split(/(?=[\s_\-.])/));
  const end = first.findIndex((word, at) => others.some((other) => other[at] !== word));
  return first.slice(0, end === -1 ? undefined : end).join("");
}

/** Each name's first number that differs between names. So in `Econ 3 week 1` and `Econ 3 week 2`, it's the week. */
function seriesAmong(names: readonly string[]): Map<string, Mark> {
  const all = names.map((name) => ({ name, marks: marksIn(name) }));
  const bySeries = Map.groupBy(
    all.flatMap(({ marks }) => marks),
    ({ series }) => series,
  );
  const varies = ({ series, number }: Mark) => bySeries.get(series)?.some((each) => each.number !== number);
  return new Map(
    all.flatMap(({ name, marks }) => {
      const mark = marks.find(varies);
      return mark === undefined ? [] : [[name, mark]];
    }),
  );
}

/** Dates, and the `(2)` of a second download. */
const otherNumbers = /\d{4}([-_.])\d\d?\1\d\d?|\d\d?([-_.])\d\d?\2\d{4}|\(\d+\)/g;
/** Longer numbers are years and codes. Chinese and Japanese put the unit after the number. */
const markPattern = /(?:(?<![\p{L}\p{M}])([\p{L}\p{M}]+)[\s_\-.#]*)?(?<!\d)(\d\d?)(?!\d)(\p{Script=Han}?)/gu;

function marksIn(name: string): Mark[] {
  const plain = name
    .normalize("NFKC")
    .replaceAll(/[٠-٩۰-۹]/g, (digit) => String(digit.charCodeAt(0) % 16))
    .replaceAll(otherNumbers, " ");
  return [...plain.matchAll(markPattern)].flatMap(({ index, 1: letters = "", 2: digits, 3: unit }, at) => {
    // The 2 in `1.2` or `01-02` only counts within the 1.
    if (letters === "" && at > 0 && index > 0) return [];
    const word = letters.charAt(0).toUpperCase() + letters.slice(1);
    const number = Number(digits);
    return {
      word,
      series: foldText(word),
      number,
      title: unit ? `${word}${number}${unit}` : `${word} ${number}`,
    };
  });
}
