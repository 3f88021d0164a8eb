/**
 * Translations are brought up to date once for each release. These collect the server's English texts first:
 *
 *   npm run translations                  counts the missing, outdated and broken texts of each language
 *   npm run translations -- es            lists those of one language
 *   npm run translations -- es --mark     records that its translations are up to date
 *   npm run translations -- --complete    also fails for missing and outdated texts, as a release does
 *
 * `npm run check` uses `-- --check`, which writes nothing and only fails for broken texts.
 */
import { globSync, mkdirSync, writeFileSync } from "node:fs";
import { dirname, join, relative } from "node:path";
import { parseArgs } from "node:util";
import { readCatalog, serverCatalogs, translationPath } from "#engines/translations/catalog-files.ts";
import { baseKey, formsByKey } from "#shared/catalog.ts";
import { isLanguage, type Language, languages } from "#shared/languages.ts";
import { writeServerCatalogs } from "./extract.ts";
import { type Fingerprints, findingsOf, fingerprintsOf } from "./findings.ts";

const root = join(import.meta.dirname, "../../..");
const { positionals, values } = parseArgs({
  allowPositionals: true,
  options: { mark: { type: "boolean" }, complete: { type: "boolean" }, check: { type: "boolean" } },
});
if (!values.check) writeServerCatalogs();
const englishPaths = [
  ...globSync("web/src/**/en/*.json", { cwd: root }).map((path) => join(root, path)),
  ...globSync("*.json", { cwd: serverCatalogs }).map((name) => join(serverCatalogs, name)),
].sort();

const marksPath = (language: Language) => join(root, "src/app/translations/marks", `${language}.json`);
const print = (line: string) => process.stdout.write(`${line}\n`);

function catalogsOf(language: Language) {
  return englishPaths.map((englishPath) => {
    const path = translationPath(englishPath, language);
    const name = relative(root, path).replaceAll("\\", "/");
    return { path, name, english: readCatalog(englishPath), translated: readCatalog(path) };
  });
}

/** Prints the counts, after all findings or only the broken texts. Returns whether the run must fail. */
function report(language: Language, listed: "all" | "broken"): boolean {
  const marks = readCatalog(marksPath(language)) as unknown as Readonly<Record<string, Fingerprints>>;
  const counts = { missing: 0, outdated: 0, broken: 0, unused: 0 };
  let total = 0;
  for (const catalog of catalogsOf(language)) {
    total += formsByKey(catalog.english).size;
    for (const { key, state, detail } of findingsOf(language, catalog, marks[catalog.name] ?? {})) {
      counts[state] += 1;
      if (listed === "all" || state === "broken") print([catalog.name, key, state, detail].join("\t"));
    }
  }
  const summary = Object.entries(counts).map(([state, count]) => `${count} ${state}`);
  print(`${language}: ${total} texts, ${summary.join(", ")}`);
  return counts.broken > 0 || (values.complete === true && counts.missing + counts.outdated > 0);
}

/** Also deletes the translations of texts that no longer exist. */
function mark(language: Language): void {
  const marks: Record<string, Fingerprints> = {};
  for (const { path, name, english, translated } of catalogsOf(language)) {
    const sources = formsByKey(english);
    const used = Object.entries(translated).filter(([key]) => sources.has(baseKey(key)));
    if (used.length < Object.keys(translated).length) writeJson(path, Object.fromEntries(used));
    // The keys of the server's texts change with their wording, so they can't be outdated.
    if (name.startsWith("web/")) marks[name] = fingerprintsOf(english, translated);
  }
  writeJson(marksPath(language), marks);
}

function writeJson(path: string, value: object): void {
  mkdirSync(dirname(path), { recursive: true });
  writeFileSync(path, `${JSON.stringify(value, null, 2)}\n`);
}

const translated = languages.filter((language) => language !== "en");
const [named] = positionals;
if (named === undefined && !values.mark) {
  if (translated.map((language) => report(language, "broken")).includes(true)) process.exitCode = 1;
} else if (isLanguage(named) && named !== "en") {
  if (values.mark) mark(named);
  if (report(named, "all")) process.exitCode = 1;
} else {
  process.stderr.write(`Name one of these languages: ${translated.join(", ")}.\n`);
  process.exitCode = 2;
}
