import assert from "node:assert/strict";
import { test } from "node:test";
import { ItemContent } from "../item/content.ts";
import { parseContent, serializeContent } from "./stored-content.ts";

test("options that 0.2 stored as Markdown read as before, and new ones keep their backslashes", () => {
  const options = ["\\$5", "2\\*3\\*4", "$\\{x\\}$", ">="].map((text, at) => ({ id: `o${at}`, text }));
  const content = ItemContent.parse({ type: "ordering", text: "Sort \\$", options });
  const old = parseContent(JSON.stringify(content));
  assert.deepEqual(
    [old.text, ...old.options.map(({ text }) => text)],
    ["Sort \\$", "$5", "2*3*4", "$\\{x\\}$", ">="],
  );
  assert.deepEqual(parseContent(serializeContent(content)), content);
});
