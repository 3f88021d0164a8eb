import assert from "node:assert/strict";
import { test } from "node:test";
import { z } from "zod";
import { serverText, withTranslatedTexts } from "#kernel/declare/server-text.ts";
import { acceptedLanguage } from "./language.ts";

test("the best language that Lyceum speaks is chosen, and English without one", () => {
  const headers = ["de-AT,en;q=0.5", "it, fr;q=0.2, ES;q=0.9", "ar;q=0, *", "", ";;q=,"];
  assert.deepEqual(
    headers.map((header) => acceptedLanguage({ headers: { "accept-language": header } })),
    ["de", "es", "en", "en", "en"],
  );
});

test("only the server's own texts in an output are translated", () => {
  const Line = z.object({
    title: z.string(),
    notes: z.array(serverText),
    reason: serverText.meta({ description: "Why." }).nullable(),
  });
  const output = {
    items: [
      { title: "a", notes: ["b"], reason: "c" },
      { title: "d", notes: [], reason: null },
    ],
  };
  assert.deepEqual(
    withTranslatedTexts(z.object({ items: z.array(Line) }), output, (text) => text.toUpperCase()),
    {
      items: [
        { title: "a", notes: ["B"], reason: "C" },
        { title: "d", notes: [], reason: null },
      ],
    },
  );
});
