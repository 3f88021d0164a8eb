/** The shell commands of a page, in their order. */
import { globSync, readFileSync } from "node:fs";
import { join } from "node:path";

export const repository = join(import.meta.dirname, "../../..");

export function operatingPages(): readonly string[] {
  return globSync("docs/{operate,reference}/*.md", { cwd: repository });
}

export const textOf = (page: string) => readFileSync(join(repository, page), "utf8");

/** A command can have several lines. */
export function commandsOf(page: string): readonly string[] {
  return blocksOf(page, "sh").flatMap((text) =>
    text
      .split(/(?<!\\)\n/)
      .map((line) => line.trim())
      .filter((line) => line !== ""),
  );
}

/** The page's only block in this language. */
export function blockOf(page: string, language: string): string {
  const [block, ...others] = blocksOf(page, language);
  if (block === undefined || others.length > 0)
    throw new Error(`${page} must have one block of ${language}.`);
  return block;
}

export function blocksOf(page: string, language: string): readonly string[] {
  const blocks = [...textOf(page).matchAll(/^```(\w+)\n(.*?)^```$/gms)];
  return blocks.flatMap(([, name, text = ""]) => (name === language ? [text] : []));
}
