/** Decides what each item of a package becomes: its id, its links, and what the slice that owns it accepts. */

import { z } from "zod";
import type { Inspection, PortableItem, PortableKind } from "#contributions/portable.ts";
import { UnreadableFile } from "#engines/documents/port.ts";
import { Refusal } from "#kernel/declare/errors.ts";
import type { FileReference } from "#kernel/files/held-blobs.ts";
import type { NewLine } from "#kernel/imports/spec.ts";
import { travelingParts } from "../carried-rows.ts";
import { ContentKind } from "../schema.ts";
import type { PlannedItem } from "../stored-values.ts";
import type { CourseImportLinesTable } from "../tables.ts";
import { contentKinds } from "./content-kinds.ts";
import { fitted, type Targets, withLinks } from "./fit-item.ts";
import { checkAllRows, rowPlanner } from "./plan-rows.ts";
import { type Context, type ReceivedItem, type ReceivedPackage, receivePackage } from "./receive-package.ts";

/** Lines are saved in transactions of about this many characters. */
const savedLengthMax = 256 * 1024;

export async function previewCourse(context: Context): Promise<readonly string[]> {
  const { row, write, save, services } = context;
  const kinds = contentKinds(services.slices);
  const received = await receivePackage(context, [...kinds.values()]);
  const { items } = received;
  const checkedRows = await checkAllRows(context, received);
  for (const item of items) if (isNew(item)) await inspect(context, item, kinds.get(item.kind), received);

  for (const item of items.filter(isNew)) {
    holdBack(item);
    holdBackKey(item);
  }

  const ids: string[] = [];
  while (ids.length < items.length)
    ids.push(...(await write(async ({ newId }) => Array.from({ length: 500 }, newId))));
  const targets: Targets = new Map(
    items.flatMap((item, at) => {
      const id = item.earlier?.id ?? ids[at] ?? "";
      const path = kinds.get(item.kind)?.path({ courseId: row.course_id, id });
      return path === undefined || (item.isRefused && !item.earlier)
        ? []
        : [[item.key, { id, path, title: item.title }] as const];
    }),
  );

  const planRows = rowPlanner(context, targets, items, checkedRows);
  const categoriesOfEarlier = new Set(items.map(({ earlier, column }) => earlier && column?.categoryKey));

  function lineOf(found: ReceivedItem): NewLine<CourseImportLinesTable> {
    const { key, fingerprint, earlier, column } = found;
    const category = targets.get(column?.categoryKey ?? "");
    const kind = kinds.get(found.kind);
    const notes = [...found.notes];
    let plan: PlannedItem | null = null;
    if (kind !== undefined && isNew(found)) {
      const linked = withLinks(
        portableItemOf(found, targets, received, row.sha256),
        targets,
        row.course_id,
        notes,
      );
      const rows = planRows(found, notes);
      plan = {
        item: fitted(linked, kind, notes),
        key,
        fingerprint,
        isPlaced: found.moduleKey !== undefined,
        ...(column && { column: { categoryId: category?.id ?? null, counts: column.counts } }),
        ...(rows && { rows }),
      };
      if (categoriesOfEarlier.has(key)) notes.push("Work that the course already has isn't moved into it.");
    }
    if ((earlier?.fingerprint ?? fingerprint) !== fingerprint)
      notes.unshift("It has changed since it was imported. The course keeps the version that it has.");
    const questionCategory =
      found.kind === "question" && Array.isArray(found.settings.category) ? found.settings.category : [];
    return {
      outcome: found.isRefused ? "refused" : notes.length > 0 ? "degraded" : "exact",
      status: earlier === undefined ? "new" : "present",
      kind: found.kind,
      title: found.title,
      place: targets.get(found.moduleKey ?? "")?.title ?? questionCategory.join(" / "),
      notes,
      item_id: targets.get(key)?.id ?? "",
      plan,
    };
  }

  for await (const chunk of context.inChunks(items)) {
    const lines = [];
    let length = 0;
    for (const item of chunk) {
      const line = lineOf(item);
      lines.push(line);
      length += JSON.stringify(line.plan).length;
      if (length < savedLengthMax) continue;
      await save(lines.splice(0));
      length = 0;
    }
    await save(lines);
  }
  const parts = travelingParts(services.slices);
  const counts = ContentKind.options.map((kind) => {
    const portable = parts.get(kind)?.portable ?? {};
    return {
      kind,
      count: items.filter((each) => isNew(each) && each.kind === kind).length,
      ...("hasNoDrafts" in portable && { hasNoDrafts: true }),
      ...("needsDates" in portable && { needsDates: true }),
    };
  });
  await save([], {
    present: items.filter(({ earlier }) => earlier !== undefined).length,
    kinds: counts.filter(({ count }) => count > 0),
  });
  return received.ignored;
}

const isNew = (item: ReceivedItem) => !item.isRefused && item.earlier === undefined;

/**
 * Makes a file a draft if what links to it opens on a date. Files have no dates, so an exam's paper would otherwise be open
 * before the exam. Past dates count too, because they are last term's.
 */
function holdBack(item: ReceivedItem): void {
  if (!item.isPublished || !item.opensAt) return;
  item.isPublished = false;
  item.notes.push("It's a draft, because what links to it opens on a date. Publish it when that opens.");
}

/**
 * Delays a graded quiz's answer key until the quiz closes. Canvas and Moodle show it after each attempt by default, so that
 * setting may not have been anyone's choice.
 */
function holdBackKey({ settings, position, notes }: ReceivedItem): void {
  const isOurExport = position !== undefined;
  if (isOurExport || settings.isGraded === false || settings.reviewSolutions !== "after_submit") return;
  Object.assign(settings, { reviewSolutions: "after_close" });
  notes.push(
    "Its correct answers are shown after it closes, instead of after each attempt. You can change that in its settings.",
  );
}

function fileOf(
  { file }: ReceivedItem,
  { files }: ReceivedPackage,
  uploadSha256: string,
): FileReference | null {
  const stored = file === null ? undefined : files.get(file.sha256 ?? uploadSha256);
  if (file === null || stored === undefined) return null;
  return { fileName: file.fileName, mediaType: stored.mediaType, bytes: stored.bytes, sha256: stored.sha256 };
}

/** Refuses an item that no slice can add, before any text links to it. */
async function inspect(
  context: Context,
  item: ReceivedItem,
  kind: PortableKind | undefined,
  received: ReceivedPackage,
) {
  const refuse = (reason: string) => void Object.assign(item, { isRefused: true, notes: [reason] });
  function take({ settings, notes = [] }: Inspection): void {
    Object.assign(item.settings, settings);
    item.notes.push(...notes);
  }
  if (kind === undefined) return refuse("This school can't import this kind of content.");
  try {
    // Other settings can be left out, but a link is nothing without its address.
    if (item.settings.url !== undefined) {
      const link = portableItemOf(item, new Map(), received, "");
      kind.check?.(link);
      const problem = await context.read(async (db) => (await kind.problem?.(db as never, link)) ?? null);
      if (problem !== null) return refuse(problem);
    }
    const { adapt } = kind;
    if (adapt !== undefined) {
      const course = { slices: context.slices, courseId: context.row.course_id };
      const found = portableItemOf(item, new Map(), received, "");
      take(await context.read((db) => adapt({ ...course, db: db as never }, found)));
    }
    if (kind.inspect === undefined) return;
    const file = fileOf(item, received, context.row.sha256);
    if (file === null) return refuse("Its file is missing from the package.");
    take(await kind.inspect(file, context.services, context.signal));
    // A job that does nothing with the store for a long time counts as stuck.
    await context.read(async () => {});
  } catch (error) {
    if (error instanceof Refusal || error instanceof UnreadableFile) return refuse(error.message);
    if (error instanceof z.ZodError) return refuse(`Lyceum can't store it. ${error.issues[0]?.message}`);
    throw error;
  }
}

function portableItemOf(
  found: ReceivedItem,
  targets: Targets,
  received: ReceivedPackage,
  uploadSha256: string,
): PortableItem {
  return {
    id: targets.get(found.key)?.id ?? "",
    title: found.title,
    text: found.text,
    images: found.images.flatMap((sha256) => {
      const { mediaType = "", bytes = 0 } = received.files.get(sha256) ?? {};
      // A name such as mitochondrion.png could give an answer away.
      return mediaType.startsWith("image/")
        ? { fileName: mediaType.replace("/", "."), mediaType, bytes, sha256 }
        : [];
    }),
    isPublished: found.isPublished,
    moduleId: targets.get(found.moduleKey ?? "")?.id ?? null,
    file: fileOf(found, received, uploadSha256),
    settings: found.settings,
  };
}
