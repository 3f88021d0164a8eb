import assert from "node:assert/strict";
import test from "node:test";
import { suggestedModel } from "./suggested-model.ts";

const among = (outputPrices: Record<string, number>, retired = "") =>
  suggestedModel(
    Object.entries(outputPrices).map(([name, output]) => ({
      name,
      prices: { output },
      isRetired: name === retired,
    })),
  )?.name;

test("the newest general model at a middle price is suggested, whatever its generation calls it", () => {
  const openAi = {
    "gpt-4.1-mini": 1.6,
    "gpt-5.4-mini": 4.5,
    "gpt-6.2-sol-healthcare": 10,
    "gpt-6.2-sol": 10,
    "gpt-6.3-astra": 40,
  };
  assert.equal(among(openAi), "gpt-6.2-sol");
  assert.equal(
    among({ "claude-sonnet-4-20250514": 15, "claude-sonnet-5-6": 10, "claude-opus-5-6": 20 }),
    "claude-sonnet-5-6",
  );
  const google = {
    "models/gemini-3.8-flash": 7.5,
    "models/gemini-4-live": 4.5,
    "models/gemini-4-hydrogen": 7.5,
  };
  assert.equal(among(google), "models/gemini-4-hydrogen");
  assert.equal(
    among({ "openai/gpt-oss-120b": 0.7, "anthropic/claude-sonnet-4.5": 15 }),
    "anthropic/claude-sonnet-4.5",
  );
});

test("a retired or unknown model is never suggested", () => {
  assert.equal(among({ "gpt-5-mini": 2, "something-new": 10 }, "gpt-5-mini"), undefined);
});
