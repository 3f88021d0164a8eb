/** In QTI 2 and 3, the manifest has the category, tags and difficulty of an item, as IEEE 1484.12.3 (LOM) describes them. */

import { fieldTags, tag } from "#engines/xml/tags.ts";
import type { Xml } from "#engines/xml/xml.ts";
import type { Difficulty, NewItem } from "../../schema.ts";
import type { Draft } from "../read-item.ts";

export type Filing = Pick<Draft, "category" | "tags" | "difficulty">;

const difficulties = new Map<string, Difficulty>([
  ["very easy", "easy"],
  ["easy", "easy"],
  ["difficult", "hard"],
  ["very difficult", "hard"],
]);

export function readMetadata(metadata: Xml): Filing {
  const textsOf = (elements: readonly Xml[] = []) => elements.flatMap((each) => each.value("string") ?? []);
  return {
    category: textsOf(metadata.all("taxonPath")[0]?.all("entry")),
    tags: textsOf(metadata.all("keyword")),
    difficulty: difficulties.get(metadata.all("difficulty")[0]?.value("value") ?? ""),
  };
}

export function writeMetadata({ category, tags, difficulty }: NewItem): string {
  const named = (name: string, string: string) => tag(name, {}, fieldTags({ string }));
  const level = fieldTags({ source: "LOMv1.0", value: difficulty === "hard" ? "difficult" : difficulty });
  const path = category.map((name) => tag("taxon", {}, named("entry", name)));
  const parts = [
    tag(
      "general",
      {},
      tags.map((name) => named("keyword", name)),
    ),
    tag("educational", {}, tag("difficulty", {}, level)),
    tag("classification", {}, tag("taxonPath", {}, path)),
  ];
  return tag("metadata", {}, tag("lom", { xmlns: "http://ltsc.ieee.org/xsd/LOM" }, parts));
}
