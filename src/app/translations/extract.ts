/**
 * Writes the server's English catalogs from its code, as part of `npm run write`. With `--check`, it writes nothing and
 * fails if they are out of date.
 */
import { hash } from "node:crypto";
import { globSync, mkdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { readCatalog, serverCatalogs } from "#engines/translations/catalog-files.ts";
import { type Catalog, placeholder } from "#shared/catalog.ts";
import { textsInCode } from "./texts-in-code.ts";

const src = join(import.meta.dirname, "../..");

/** The command line, gRPC and the API reference are for programmers, and stay in English. */
const sources = ["{slices,contributions,kernel,engines}/**/*.ts", "api/http/**/*.ts"];
const notSources = [
  "**/*.test.ts",
  "**/{testing,testdata,migrations,generated}/**",
  "**/migrations.ts",
  "**/{testing,fixtures,*-fixtures,sample-scans}.ts",
  "api/http/**/test-*.ts",
  // Prompts.
  "**/{by-model,outline-by-model}.ts",
  "api/http/{reference/**,mcp.ts,metric*.ts}",
  // Their messages go to the log and the command line.
  "engines/{store,peer,bus,telemetry}/**",
  "kernel/schema/difference.ts",
];

/** Each slice has a catalog. So do the kernel, the engines and the HTTP transport. */
function catalogName(file: string): string {
  const [layer = "", folder = ""] = file.split(/[\\/]/);
  return `${layer === "slices" ? folder : layer}.json`;
}

/** The key only depends on the wording, so a text that changes has to be translated again. */
function entriesOf(text: string): [key: string, text: string][] {
  const key = hash("sha256", text.replaceAll(placeholder, "{}")).slice(0, 8);
  // The code never writes such a text for one thing, but other languages have more plural forms.
  const isPlural = /\{\{count\}\} (?:\w+ )?(?:\w{2,}s|people)\b/.test(text);
  return (isPlural ? [`${key}_one`, `${key}_other`] : [key]).map((each) => [each, text]);
}

function textsIn(file: string): string[] {
  const texts = textsInCode(file, readFileSync(join(src, file), "utf8"));
  // Trials test chat models with English samples. People only read their titles, and what "it" got wrong.
  return /trial\.ts$|tutor.trials/.test(file) ? texts.filter((text) => /^Its? |^[^.?]*$/.test(text)) : texts;
}

/** The catalogs that the code needs, by their file names. A text is only in the first one that has it. */
function wantedCatalogs(): Map<string, Catalog> {
  const catalogs = new Map<string, Record<string, string>>();
  const seen = new Set<string>();
  for (const file of globSync(sources, { cwd: src, exclude: notSources }).sort())
    for (const [key, text] of textsIn(file).flatMap(entriesOf)) {
      if (seen.has(key)) continue;
      seen.add(key);
      catalogs.set(catalogName(file), Object.assign(catalogs.get(catalogName(file)) ?? {}, { [key]: text }));
    }
  return catalogs;
}

if (import.meta.main) {
  const wanted = wantedCatalogs();
  const names = new Set([...wanted.keys(), ...globSync("*.json", { cwd: serverCatalogs })]);
  for (const name of names) {
    const [path, catalog] = [join(serverCatalogs, name), wanted.get(name)];
    if (JSON.stringify(catalog) === JSON.stringify(readCatalog(path))) continue;
    if (process.argv.includes("--check")) {
      process.stderr.write(`${path} is stale; run npm run write\n`);
      process.exitCode = 1;
    } else if (catalog === undefined) rmSync(path);
    else {
      mkdirSync(serverCatalogs, { recursive: true });
      writeFileSync(path, `${JSON.stringify(catalog, null, 2)}\n`);
    }
  }
}
