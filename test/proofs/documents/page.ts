/** The shell commands of a page, in their order. */
import { readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";

export const repository = join(import.meta.dirname, "../../..");

export function operatingPages(): readonly string[] {
  const files = readdirSync(join(repository, "docs/operate"));
  return files.filter((file) => file.endsWith(".md")).map((file) => `docs/operate/${file}`);
}

/** A command can have several lines. */
export function commandsOf(page: string): readonly string[] {
  const blocks = readFileSync(join(repository, page), "utf8").matchAll(/^```sh\n(.*?)^```$/gms);
  return [...blocks].flatMap(([, text = ""]) =>
    text
      .split(/(?<!\\)\n/)
      .map((line) => line.trim())
      .filter((line) => line !== ""),
  );
}

/** The JavaScript program on the page that starts with these words. */
export function programOf(page: string, beginning: string): string {
  const blocks = readFileSync(join(repository, page), "utf8").matchAll(/^```js\n(.*?)^```$/gms);
  const found = [...blocks].map(([, text = ""]) => text).find((text) => text.startsWith(beginning));
  if (found === undefined) throw new Error(`${page} has no program that begins with ${beginning}`);
  return found;
}
