/** Every text of the web app has its own key and is used by some page, so that translators get no leftovers. */
import assert from "node:assert/strict";
import { readdirSync, readFileSync } from "node:fs";
import { join, resolve } from "node:path";
import { test } from "node:test";
import { importsOf, root, filesUnder as sourcesUnder } from "./imports.ts";

const web = resolve(import.meta.dirname, "../../web/src");

/** Translations have the same keys. `npm run translations` checks those. */
function englishCatalogs(): string[] {
  return filesUnder(web, /[\\/]en[\\/][^\\/]+\.json$/);
}

function filesUnder(folder: string, ending: RegExp): string[] {
  return readdirSync(folder, { recursive: true, encoding: "utf8" })
    .filter((file) => ending.test(file))
    .map((file) => join(folder, file));
}

test("every message is named by a page, whole or with a part that the page fills in", () => {
  const pages = filesUnder(web, /\.tsx?$/)
    .map((file) => readFileSync(file, "utf8"))
    .join("\n");
  const named = new Set([...pages.matchAll(/["'`]([\w.-]+)["'`]/g)].map((match) => match[1]));
  // `jobs.${kind}Done` names every key that begins and ends so.
  const builtFrom = [...pages.matchAll(/`([\w.-]+\.\w*)\$\{[^`}]*\}([\w.-]*)`/g)];
  const isBuilt = (key: string) =>
    builtFrom.some(([, start = "", end = ""]) => key.startsWith(start) && key.endsWith(end));
  const unnamed = englishCatalogs().flatMap((file) =>
    Object.keys(JSON.parse(readFileSync(file, "utf8")) as object)
      .map((key) => key.replace(/_(zero|one|two|few|many|other)$/, ""))
      .filter((key) => !named.has(key) && !isBuilt(key)),
  );
  assert.deepEqual(unnamed, [], "Remove the message, or show it.");
});

test("no two messages have the same key, because the one that loads last would replace the other", () => {
  const messages = englishCatalogs().flatMap((file) =>
    // Not parsed, because that would hide a key that is repeated in one file.
    [...readFileSync(file, "utf8").matchAll(/^\s*"([^"]+)":/gm)].map(([, key]) => ({ key, file })),
  );
  const repeated = [...Map.groupBy(messages, ({ key }) => key).values()].filter(({ length }) => length > 1);
  assert.deepEqual(repeated.flat(), [], "Rename one of them.");
});

test("a page loads the catalog of each message that it names, whichever page was open before", () => {
  const catalogs = new Map(
    englishCatalogs()
      .filter((file) => !file.endsWith("labels.json"))
      .flatMap((file) =>
        Object.keys(JSON.parse(readFileSync(file, "utf8")) as object).map((key) => [
          key.replace(/_(zero|one|two|few|many|other)$/, ""),
          file,
        ]),
      ),
  );
  const modules = new Map(sourcesUnder("web/src").map((file) => [file, describeModule(file)]));
  const missing = new Set<string>();
  function open(entries: readonly string[], loadedBefore: ReadonlySet<string>): void {
    const added = new Set(entries.filter((file) => !loadedBefore.has(file)));
    for (const file of added)
      for (const other of modules.get(file)?.imports ?? []) if (!loadedBefore.has(other)) added.add(other);
    const loaded = new Set([...loadedBefore, ...added]);
    const paths = new Set(
      [...loaded].filter((file) => file.endsWith(".json")).map((file) => join(root, file)),
    );
    for (const file of added) {
      const { keys = [], loadsLater = [] } = modules.get(file) ?? {};
      for (const key of keys) {
        const catalog = catalogs.get(key);
        if (catalog !== undefined && !paths.has(catalog)) missing.add(`${key} in ${file}`);
      }
      for (const later of loadsLater) open([later], loaded);
    }
  }
  // The app finds these files by their names.
  const features = [...modules.keys()].filter((file) =>
    /^web\/src\/features\/[^/]+\/(feature|routes)\.ts$/.test(file),
  );
  open(["web/src/app/app.tsx", ...features], new Set());
  assert.deepEqual([...missing], [], "Import the file that adds the catalog, or move the message.");
});

function describeModule(file: string) {
  const all = importsOf(file).filter(({ line }) => !/^(import|export) type /.test(line));
  const source = readFileSync(join(root, file), "utf8");
  return {
    imports: all.filter(({ line }) => !line.startsWith("import(")).map(({ to }) => to),
    loadsLater: all.filter(({ line }) => line.startsWith("import(")).map(({ to }) => to),
    keys: [...source.matchAll(/\btext\(\s*"([\w.-]+)"/g)].map(([, key = ""]) => key),
  };
}
