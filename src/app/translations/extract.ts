/** Collects the server's English catalogs from its code. A sentence that isn't in them yet is shown in English. */
import { hash } from "node:crypto";
import { globSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { serverCatalogs } from "#engines/translations/catalog-files.ts";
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
  // A text with a plural noun also gets a `_one` key, although the code never uses it for one thing, because other languages have
  // more plural forms.
  const isPlural = /\{\{count\}\} (?:\w+ )?(?:\w{2,}s|people)\b/.test(text);
  return (isPlural ? [`${key}_one`, `${key}_other`] : [key]).map((each) => [each, text]);
}

function textsIn(file: string): string[] {
  const texts = textsInCode(file, readFileSync(join(src, file), "utf8"));
  // Trials test chat models with English samples, which aren't translated. Only keep their titles, and the sentences starting
  // with "It" that say what the model got wrong.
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

/** Makes the files in `serverCatalogs` match the code. */
export function writeServerCatalogs(): void {
  const wanted = wantedCatalogs();
  for (const name of globSync("*.json", { cwd: serverCatalogs }))
    if (!wanted.has(name)) rmSync(join(serverCatalogs, name));
  for (const [name, catalog] of wanted)
    writeFileSync(join(serverCatalogs, name), `${JSON.stringify(catalog, null, 2)}\n`);
}
