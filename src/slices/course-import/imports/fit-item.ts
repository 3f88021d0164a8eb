/** Repairs the links of an item, and fits it into the limits of its kind. Each adds what it changes to `notes`. */
import { z } from "zod";
import type { JsonObject } from "#base/json.ts";
import type { PortableItem, PortableKind } from "#contributions/portable.ts";
import { Refusal } from "#kernel/declare/errors.ts";
import { linkPattern } from "../formats/found-item.ts";

/** What each key of the package refers to in the course. Refused items are left out. */
export type Targets = ReadonlyMap<
  string,
  { readonly id: string; readonly path: string; readonly title: string }
>;

const wholeLink = new RegExp(`\\[([^[\\]]*)\\]\\(${linkPattern.source}\\)`, "g");

/** Replaces the keys in its links, and those of a quiz's questions. */
export function withLinks(
  item: PortableItem,
  targets: Targets,
  courseId: string,
  notes: string[],
): PortableItem {
  const pathOf = (_link: string, key: string) => targets.get(key)?.path ?? `/courses/${courseId}`;
  const text = item.text
    .replaceAll(wholeLink, (link, label: string, key: string) => {
      if (key === "" || targets.has(key)) return link;
      if (notes.length < 20)
        notes.push(
          `The link "${label.slice(0, 60).toWellFormed()}" is removed, because what it leads to isn't imported.`,
        );
      return label;
    })
    .replaceAll(linkPattern, pathOf);
  let isComplete = true;
  const settings = JSON.parse(
    JSON.stringify(item.settings).replaceAll(linkPattern, pathOf),
    (name, value) => {
      if (name === "itemId" && typeof value === "string") return targets.get(value)?.id ?? "";
      if (name !== "slots" || !Array.isArray(value)) return value;
      const slots = value.filter((slot) => slot?.itemId !== "");
      isComplete &&= slots.length === value.length;
      return slots;
    },
  );
  if (!isComplete) notes.push("Some of its questions aren't in the package, so it's a draft.");
  return { ...item, text, settings, isPublished: item.isPublished && isComplete };
}

/** The item without the settings that its slice would refuse, and with a text that isn't too long. */
export function fitted(item: PortableItem, kind: PortableKind, notes: string[]): PortableItem {
  let { text, settings } = item;
  // The address of an image gets longer when it's added.
  const lengthMax = Math.max(0, kind.textLengthMax - 24 * (text.split("](image:").length - 1));
  if (text.length > lengthMax) {
    text = text.slice(0, lengthMax).toWellFormed();
    notes.push(
      lengthMax === 0 ? "Its description is left out." : `Its text is cut off after ${lengthMax} characters.`,
    );
  }
  if (problemWith(item, kind) !== null) {
    const accepted: JsonObject = {};
    for (const [name, value] of Object.entries(settings)) {
      const problem = problemWith({ ...item, settings: { ...accepted, [name]: value } }, kind);
      if (problem === null) accepted[name] = value;
      else notes.push(`A setting is left out (${name.slice(0, 40)}). ${problem}`);
    }
    settings = accepted;
  }
  return { ...item, text, settings };
}

function problemWith(item: PortableItem, kind: PortableKind): string | null {
  try {
    kind.check?.(item);
    return null;
  } catch (error) {
    if (error instanceof z.ZodError) return error.issues[0]?.message ?? "";
    if (error instanceof Refusal) return error.message;
    throw error;
  }
}
