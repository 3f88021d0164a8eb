/** Decides what the files of a ZIP are called in the tree, which are left out, and which belong together in two attempts. */
import { leftOutAmong } from "../../../../../src/shared/left-out-files.ts";
import { textTypeOf } from "../../../../../src/shared/text/text-kinds.ts";

export interface ShownPath {
  readonly path: string;
  /** The folder or file that it's left out with, such as `node_modules/`. Null if it's the student's own work. */
  readonly leftOutWith: string | null;
}

/** The folders of Git and of editors. Tests get them, but there is nothing in them to read. */
const editorFolder = /^(.*?\/)??\.(git|idea|vs|vscode|gradle|ipynb_checkpoints|\w+_cache)\//;

/** The paths of a ZIP's files, in the same order, without a folder that is around all of the student's own. */
export function shownPaths(names: readonly string[]): ShownPath[] {
  const paths = names.map((name) =>
    name
      .split(/[\\/]/)
      .filter((part) => part !== "" && part !== ".")
      .join("/"),
  );
  const leftOut = leftOutAmong(paths);
  const all = paths.map((path) => ({
    path,
    leftOutWith: leftOut(path) ?? editorFolder.exec(path)?.[0] ?? null,
  }));
  const own = all.filter(({ leftOutWith }) => leftOutWith === null);
  const top = /^[^/]+\//.exec(own[0]?.path ?? "")?.[0] ?? "";
  if (!own.every(({ path }) => path.startsWith(top))) return all;
  const inside = (path: string) => (path.startsWith(top) ? path.slice(top.length) : path);
  return all.map(({ path, leftOutWith }) => ({
    path: inside(path),
    leftOutWith: leftOutWith && inside(leftOutWith),
  }));
}

/** Names that tools or habit dictate, so they say nothing about who chose them. */
const commonName =
  /^\.?(src|lib|app|bin|build|data|docs?|include|java|resources|tests?|main|index|utils?|readme|license|makefile|cmakelists|dockerfile|requirements|package|pom|setup|__\w{4}__|__pycache__|__macosx|ds_store|node_modules|site-packages|v?env|git|gitignore|idea|vscode)$/i;
const otherEnding = /^\.(pdf|png|jpe?g|gif|webp|svg|zip|jar|class|docx|xlsx|tex|s|v|sv|vhd|vue|scss)$/i;

/** Returns a function that replaces every name in a path that could be a person's. The same folder always gets the same name. */
export function pathHider(madeUp: (kind: "file" | "folder", number: number) => string) {
  const numbers = { file: new Map<string, number>(), folder: new Map<string, number>() };
  return (path: string): string =>
    path
      .split("/")
      .map((name, at, names) => {
        const kind = at < names.length - 1 ? "folder" : "file";
        const last = (kind === "file" && /\.\w+$/.exec(name)?.[0]) || "";
        // In "mira.okafor", what follows the dot is no file type.
        const isType = otherEnding.test(last) || textTypeOf("application/octet-stream", last) !== null;
        const ending = isType ? last : "";
        if (name === "" || commonName.test(name.slice(0, name.length - ending.length))) return name;
        const [known, whole] = [numbers[kind], names.slice(0, at + 1).join("/")];
        const number = known.get(whole) ?? known.size + 1;
        known.set(whole, number);
        return madeUp(kind, number) + ending;
      })
      .join("/");
}

/** The last part of a path. */
export const nameOf = (path: string) => path.slice(path.lastIndexOf("/") + 1);

/** The earlier version of each file: the one with its path, or else the only one with its name, which has been moved. */
export function earlierVersions<File extends { readonly path: string }>(
  files: readonly File[],
  earlier: readonly File[],
): Map<File, File> {
  const pairs = new Map<File, File>();
  for (const keyOf of [({ path }: File) => path, ({ path }: File) => nameOf(path)]) {
    const taken = new Set(pairs.values());
    const before = Map.groupBy(
      earlier.filter((file) => !taken.has(file)),
      keyOf,
    );
    for (const [key, [file, ...namesakes]] of Map.groupBy(
      files.filter((each) => !pairs.has(each)),
      keyOf,
    )) {
      const [match, ...others] = before.get(key) ?? [];
      if (file && match && namesakes.length + others.length === 0) pairs.set(file, match);
    }
  }
  return pairs;
}
