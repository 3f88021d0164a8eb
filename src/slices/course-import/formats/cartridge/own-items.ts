/** Reads the file that Lyceum adds to its own cartridges. */
import { z } from "zod";
import { portableKinds } from "#contributions/portable.ts";
import { Unconvertible } from "#engines/xml/unconvertible.ts";
import { NewItem, problemsOf, readItem } from "#slices/question-bank/formats/api.ts";
import { documentText, newItem } from "../found-course.ts";
import type { FoundItem } from "../found-item.ts";
import type { Cartridge } from "./cartridge.ts";
import { OwnItem, ownItemsPath } from "./own-format.ts";

/** Null for a cartridge from another system. Otherwise, adds its questions. */
export function ownItemsOf({ course, files }: Cartridge) {
  if (!files.has(ownItemsPath)) return null;
  const items = new Map(parseItems(documentText(files.get(ownItemsPath))).map((item) => [item.key, item]));
  const findImage = course.images((path) => files.get(path));

  function read(item: FoundItem, own: OwnItem): void {
    const { kind, title, text, isPublished, images, file, settings, rows, position } = own;
    item.kind = portableKinds.find((known) => known === kind) ?? "other";
    Object.assign(item, { title, text, isPublished, rows, position, settings });
    for (const path of images) findImage(path);
    const sha256 = files.get(file?.path ?? "")?.sha256;
    if (file !== null && sha256 !== undefined) item.file = { sha256, fileName: file.fileName };
    if (item.kind !== "question") return;
    const question = NewItem.parse(settings);
    const checked = readItem("", findImage, () => ({ ...question, hasShortTexts: true }));
    if (checked.item === null) throw new Unconvertible(checked.notes.join(" "));
    // It's stored as it came, without the repairs of `readItem`.
    const [problem] = problemsOf(question.content);
    if (problem !== undefined) throw new Unconvertible(problem.message);
  }

  for (const own of items.values())
    if (own.kind === "question")
      course.add(newItem(own.key, "question", own.title), (item) => read(item, own));
  return {
    readerOf(key: string): ((item: FoundItem) => void) | undefined {
      const own = items.get(key);
      return own && ((item) => read(item, own));
    },
    /** Adds what the standard's outline doesn't have. */
    addTheRest(): void {
      for (const own of items.values())
        if (course.get(own.key) === undefined)
          course.add({ ...newItem(own.key, "other", own.title), moduleKey: own.moduleKey }, (item) =>
            read(item, own),
          );
    },
  };
}

/** XML and HTML can't have this character, and PostgreSQL can't store it. */
const withoutNul = (_name: string, value: unknown) =>
  typeof value === "string" ? value.replaceAll("\0", "") : value;

function parseItems(json: string): OwnItem[] {
  try {
    return z.object({ items: z.array(OwnItem) }).parse(JSON.parse(json, withoutNul)).items;
  } catch {
    throw new Unconvertible(`The file ${ownItemsPath} in this package is damaged. Export the course again.`);
  }
}
