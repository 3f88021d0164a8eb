/** Reads who imports whom, for the tests of the server's and the web app's boundaries. */
import assert from "node:assert/strict";
import { existsSync, readdirSync, readFileSync } from "node:fs";
import { dirname, join, relative, resolve } from "node:path";

export const root = resolve(import.meta.dirname, "../..");

interface Import {
  readonly from: string;
  readonly to: string;
  readonly line: string;
}

/** The TypeScript files under a folder, relative to the root. */
export function filesUnder(folder: string): string[] {
  return readdirSync(join(root, folder), { recursive: true, withFileTypes: true })
    .filter((entry) => entry.isFile() && /\.tsx?$/.test(entry.name))
    .map((entry) => relative(root, join(entry.parentPath, entry.name)).replaceAll("\\", "/"));
}

/** What a file imports: paths relative to the root, or names of packages. */
export function importsOf(file: string): Import[] {
  const text = readFileSync(resolve(root, file), "utf8");
  const found = text.matchAll(/^(?:import|export)\b[^;]*?\bfrom\s+"([^"]+)"|\bimport[( ]"([^"]+)"/gms);
  return [...found].map((match) => {
    const specifier = match[1] ?? match[2] ?? "";
    const to = specifier.startsWith("#")
      ? `src/${specifier.slice(1)}`
      : specifier.startsWith(".")
        ? relative(root, resolve(root, dirname(file), specifier)).replaceAll("\\", "/")
        : specifier;
    return { from: file, to, line: match[0].split("\n")[0] ?? "" };
  });
}

const loadedByFile = new Map<string, readonly string[]>();

/** These files, and all of our TypeScript files that they load, directly or not. Types don't count. */
export function reachableFrom(files: readonly string[]): Set<string> {
  const found = new Set(files);
  for (const file of found) {
    const loaded =
      loadedByFile.get(file) ??
      importsOf(file)
        .filter(
          ({ to, line }) => to.endsWith(".ts") && !/^\w+ type /.test(line) && existsSync(join(root, to)),
        )
        .map(({ to }) => to);
    loadedByFile.set(file, loaded);
    for (const each of loaded) found.add(each);
  }
  return found;
}

/** Fails if a table of who may use whom contains a cycle, and names it. */
export function assertNoCycles(mayUse: Readonly<Record<string, readonly string[]>>): void {
  const visit = (name: string, path: readonly string[]): void => {
    assert(!path.includes(name), `These use each other in a cycle: ${[...path, name].join(" > ")}`);
    for (const used of mayUse[name] ?? []) visit(used, [...path, name]);
  };
  for (const name of Object.keys(mayUse)) visit(name, []);
}
