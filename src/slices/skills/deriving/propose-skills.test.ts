import assert from "node:assert/strict";
import { test } from "node:test";
import { proposeSkills } from "./propose-skills.ts";

test("a heading that means nothing on its own gets the title of its material", () => {
  const text = "A stick casts a shadow, and its length gives the angle of the Sun. ".repeat(4);
  const sections = ["Geometry", "What a shadow tells you", "Do it yourself"].map((title) => ({
    title,
    heading: title,
    place: "",
    text,
  }));
  const material = { materialId: "earth", moduleId: "week", title: "Measuring the Earth", sections };
  assert.deepEqual(
    proposeSkills(new Map([["week", "Week 1"]]), [material]).map(({ title }) => title),
    ["Geometry", "What a shadow tells you", "Do it yourself (Measuring the Earth)"],
  );
});
