/** Checks that the editor changes nothing in a folder of Markdown files: `node web/test/editor/round-trip.ts FOLDER`. */
import { globSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { EditorState } from "prosemirror-state";
import { openMarkdown } from "../../src/shared/editor/markdown/document.ts";
import { rendered, writtenAnew } from "../../src/shared/editor/markdown/testing.ts";

const [folder = ".", pattern = "*.md"] = process.argv.slice(2);
const word = "Zebra";

const checks: Readonly<Record<string, (source: string) => boolean>> = {
  "the same bytes after opening and saving"(source) {
    const { doc, save } = openMarkdown(source);
    return save(doc) === source;
  },
  "the same but for a word typed into the middle paragraph"(source) {
    const { doc, save } = openMarkdown(source);
    const starts: number[] = [];
    doc.descendants((node, position) => {
      if (node.type.name === "paragraph" && node.childCount > 0) starts.push(position + 1);
    });
    const { tr } = EditorState.create({ doc });
    const edited = rendered(save(tr.insertText(word, starts[starts.length >> 1] ?? 1).doc));
    return edited.includes(word) && edited.replace(word, "") === rendered(source);
  },
  "the same with every block written anew": (source) => rendered(writtenAnew(source)) === rendered(source),
};

const files = globSync(pattern, { cwd: folder }).sort();
for (const [claim, check] of Object.entries(checks)) {
  const failed = files.filter((file) => !check(readFileSync(join(folder, file), "utf8")));
  process.stdout.write(`${files.length - failed.length} of ${files.length}: ${claim} ${failed.join(" ")}\n`);
  if (failed.length > 0) process.exitCode = 1;
}
