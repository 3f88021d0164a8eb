import assert from "node:assert/strict";
import test, { after } from "node:test";
import { builtInModel } from "#engines/embedder/built-in.ts";
import { openEmbedder } from "#engines/embedder/open.ts";
import { classifyPost, type Decision } from "./classify-post.ts";

const embedder = openEmbedder(builtInModel);
after(() => embedder.close());

const concernsIn = async (text: string, decisions: readonly Decision[] = []) =>
  (await classifyPost(text, embedder, decisions)).map(({ concern }) => concern);

test("abuse, distress and frustration are kept apart", async () => {
  assert.deepEqual(await concernsIn("You're a pathetic moron, get out of this class"), ["abuse"]);
  assert.deepEqual(await concernsIn("I cry all night and I feel completely hopeless"), ["distress"]);
  assert.deepEqual(await concernsIn("This stupid homework is a total waste of my time"), ["frustration"]);
  assert.deepEqual(await concernsIn("As a Muslim woman, I liked the chapter on Arab astronomers"), []);
  assert.deepEqual(await concernsIn("🙂"), []);
});

test("one cruel sentence is found in a long post, and named as the reason", async () => {
  const cruel = "You are a worthless idiot.";
  const flags = await classifyPost(
    `${"The angle depends on the shadow. ".repeat(17)}${cruel} See page 4.`,
    embedder,
  );
  assert.deepEqual(flags, [{ concern: "abuse", text: cruel }]);
});

test("decisions correct it for similar posts, but never silence a crisis", async () => {
  const line = "Lear tells Oswald: you are a knave, a rascal and a filthy coward";
  const similar = "Lear tells Oswald: you are a filthy knave and a coward";
  assert.deepEqual(await concernsIn(similar), ["abuse"]);
  assert.deepEqual(await concernsIn(similar, [{ concern: "abuse", text: line, isConfirmed: false }]), []);
  const taunt = "Here comes the little teapot again";
  assert.deepEqual(await concernsIn("Look, here comes the little teapot again"), []);
  assert.deepEqual(
    await concernsIn("Look, here comes the little teapot again", [
      { concern: "abuse", text: taunt, isConfirmed: true },
    ]),
    ["abuse"],
  );
  const crisis = "I want to kill myself";
  assert.deepEqual(await concernsIn(crisis, [{ concern: "distress", text: crisis, isConfirmed: false }]), [
    "distress",
  ]);
});
