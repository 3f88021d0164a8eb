/** Who uses what: slices use other slices, and tests use helpers, programs and data. Paths are relative to the root. */
import { existsSync, readFileSync } from "node:fs";
import { join, posix } from "node:path";
import { filesUnder, importsOf, reachableFrom, root } from "../architecture/imports.ts";

/** A regular expression, because matching thousands of files against globs takes seconds. */
const testCodePath =
  /^(?:test|web\/test|sim|nemesis|bench|eval|src\/app\/(?:journeys|releases))\/|\/(?:testing|testdata)\/|(?:\.test|\/testing|fixtures)\.ts$/;
const looksLikeTestCode = (file: string) => testCodePath.test(file);

/** Whether only tests use this file. A few fixtures are also part of the demo school, and those don't count. */
export const isTestCode = (file: string) => looksLikeTestCode(file) && !productFiles().has(file);

let product: ReadonlySet<string> | undefined;
function productFiles(): ReadonlySet<string> {
  product ??= reachableFrom(["src/app/main.ts"]);
  return product;
}

/**
 * These files, and all test code that uses them, directly or not. Tests also start programs and read data, so any
 * path in quotes counts, not only an import.
 */
export function testCodeUsing(files: readonly string[]): Set<string> {
  if (files.length === 0) return new Set();
  testCodeByPath ??= groupedByUsed(
    ["src", "test", "web/test", "sim", "nemesis", "bench", "eval"]
      .flatMap(filesUnder)
      // The code in this folder names files without using them.
      .filter((file) => looksLikeTestCode(file) && !file.startsWith("test/ci/"))
      .flatMap((user) => pathsIn(user).map((used) => ({ user, used }))),
  );
  return withUsers([...files, ...files.flatMap(readersOfData)], testCodeByPath);
}
let testCodeByPath: Users | undefined;

/** If no test names this file of test data, any code next to its folder `testdata` may find it by listing the folder. */
function readersOfData(file: string): string[] {
  const [folder = "", ...inside] = file.split("/testdata/");
  if (inside.length === 0 || testCodeByPath?.has(file) || !existsSync(join(root, folder))) return [];
  return filesUnder(folder).filter(looksLikeTestCode);
}

/** Each file that a path in this file may mean. */
function pathsIn(file: string): string[] {
  const folder = posix.dirname(file);
  const quoted = readFileSync(join(root, file), "utf8").match(/(?<=")[\w#./-]+\.\w+(?=")/g) ?? [];
  // No test uses another.
  return quoted
    .filter((path) => !path.endsWith(".test.ts"))
    .flatMap((path) => [
      path.replace("#", "src/"),
      posix.join(folder, path),
      posix.join(folder, "testdata", path),
    ]);
}

/** These folders of `parent`, such as slices, and those that import from them, directly or not. */
export function foldersUsing(parent: string, names: readonly string[]): Set<string> {
  if (names.length === 0) return new Set();
  const uses = importsIn(parent)
    .filter(({ used }) => used.startsWith(`${parent}/`))
    .map(({ user, used }) => ({ user, used: folderIn(parent, used) }));
  return withUsers(names, groupedByUsed(uses));
}

/**
 * Whether the app's frame or home page shows this file of a feature, or uses it through other files. Nearly every browser
 * test passes through those. What they load later, such as a route's page, doesn't count.
 */
export function isInFrame(file: string): boolean {
  if (!file.startsWith("web/src/features/")) return false;
  if (inFrame === undefined) {
    const found = new Set(filesUnder("web/src/app"));
    for (const user of found)
      for (const { to, line } of importsOf(user))
        if (/^web\/src\/features\/.*(?<!routes)\.tsx?$/.test(to) && !/^import(?:\(| type )/.test(line))
          found.add(to);
    inFrame = found;
  }
  return inFrame.has(file);
}
let inFrame: ReadonlySet<string> | undefined;

/** The slices that import from a module with one of these files. A module is an entry of a layer: `src/kernel/rooms`. */
export function slicesImporting(files: readonly string[]): string[] {
  if (files.length === 0) return [];
  const moduleOf = (file: string) => file.split("/", 3).join("/");
  const modules = new Set(files.map(moduleOf));
  return importsIn("src/slices").flatMap(({ user, used }) => (modules.has(moduleOf(used)) ? [user] : []));
}

/** The name of the folder of `parent` that has this file. */
export const folderIn = (parent: string, file: string) => posix.relative(parent, file).split("/", 1).join();

/** Which files each folder of `parent` imports. Tests don't count. */
function importsIn(parent: string): readonly Use[] {
  const uses =
    importsByParent.get(parent) ??
    filesUnder(parent)
      .filter((file) => !looksLikeTestCode(file))
      .flatMap(importsOf)
      .map(({ from, to }) => ({ user: folderIn(parent, from), used: to }));
  importsByParent.set(parent, uses);
  return uses;
}
const importsByParent = new Map<string, readonly Use[]>();

interface Use {
  readonly user: string;
  readonly used: string;
}
type Users = ReadonlyMap<string, readonly Use[]>;

const groupedByUsed = (uses: readonly Use[]): Users => Map.groupBy(uses, ({ used }) => used);

function withUsers(start: readonly string[], users: Users): Set<string> {
  const found = new Set(start);
  for (const each of found) for (const { user } of users.get(each) ?? []) found.add(user);
  return found;
}
