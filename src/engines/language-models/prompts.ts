/**
 * Prompts are Markdown files, so that they can be read and reviewed as text. Each starts with its version. Raise it
 * with every change: traces and the record of what was sent name it.
 *
 *     ---
 *     version: 2
 *     ---
 *     You are the tutor of {{course}}.
 */
import { readFileSync } from "node:fs";
import { basename } from "node:path";
import { present } from "#base/assert.ts";

export interface Prompt {
  /** The file's name and version: `answer@2`. */
  readonly id: string;
  /** The text with each `{{name}}` replaced. Placeholders inside the values stay as they are. */
  render(values?: Readonly<Record<string, string>>): string;
}

const loaded = new Map<string, Prompt>();

/** Reads a prompt file, once. */
export function loadPrompt(file: URL): Prompt {
  const known = loaded.get(file.href);
  if (known !== undefined) return known;
  const name = basename(file.pathname, ".md");
  const [, version, text = ""] = present(
    /^---\nversion: (\d+)\n---\n(.*)$/s.exec(readFileSync(file, "utf8").replaceAll("\r\n", "\n")),
    `a version at the top of the prompt ${name}`,
  );
  const prompt: Prompt = {
    id: `${name}@${version}`,
    render: (values = {}) =>
      text
        .trim()
        .replaceAll(/\{\{(\w+)\}\}/g, (_all, key: string) =>
          present(values[key], `${key} for the prompt ${name}`),
        ),
  };
  loaded.set(file.href, prompt);
  return prompt;
}
