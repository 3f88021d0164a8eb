/** Reads a course package in two passes: first its structure and texts, then the files that its items use. */
import { excerpt, Unconvertible } from "#engines/xml/unconvertible.ts";
import type { CourseFormat } from "../schema.ts";
import { entriesOf, type PackedFile, scanArchive } from "./archive.ts";
import { readCartridge } from "./cartridge/read-cartridge.ts";
import { documentText, documentXml, FoundCourse, keyFrom, newItem } from "./found-course.ts";
import { type Chunk, type FoundItem, hashesOf } from "./found-item.ts";
import { readBackup } from "./moodle/read-backup.ts";

const notesMax = 12;
const ignoredMax = 30;
/** The server keeps all items in memory until their links are repaired. */
const textLengthMax = 64 * 1024 ** 2;
const chunkLengthMax = 128 * 1024;
const chunkBytesMax = 4 * 1024 ** 2;

/** The content decides the format, never the name. Hostile files can take long: call it in a process of its own. */
export async function* readPackage(descriptor: number): AsyncGenerator<Chunk> {
  try {
    const files = await scanArchive(descriptor);
    const course = new FoundCourse();
    const format = readCourse(course, files);
    const items = course.finish().map(tidied);
    if (items.length === 0) throw new Unconvertible("This package has no content. Export the course again.");
    const ignored = [...course.ignored].slice(0, ignoredMax).map((part) => excerpt(part, 100));
    yield { kind: "course", format, title: excerpt(course.title, 200), ignored };
    yield* itemChunks(items);
    const wanted = new Set(items.flatMap(hashesOf));
    for (const [sha256, bytes] of course.inlineImages)
      if (wanted.delete(sha256))
        yield* [{ kind: "file", sha256, bytes: bytes.length } as const, { kind: "bytes", bytes } as const];
    for await (const { path, bytes, open } of entriesOf(descriptor)) {
      const file = files.get(path);
      if (file === undefined || !wanted.delete(file.sha256)) continue;
      yield { kind: "file", sha256: file.sha256, bytes };
      yield* byteChunks(await open());
    }
  } catch (error) {
    if (!(error instanceof Unconvertible)) throw error;
    yield { kind: "refused", reason: error.message };
  }
}

function readCourse(course: FoundCourse, all: ReadonlyMap<string, PackedFile>): CourseFormat {
  // People often unpack a package and zip its folder again, so the manifest may be in a subfolder. We use the topmost one.
  const [index = ""] = [...all.keys()]
    .filter((path) => /(^|\/)(imsmanifest|moodle_backup|moodle)\.xml$/.test(path))
    .sort((one, other) => one.split("/").length - other.split("/").length);
  const root = index.slice(0, index.lastIndexOf("/") + 1);
  const files = new Map(
    [...all].flatMap(([path, file]) =>
      path.startsWith(root) ? [[path.slice(root.length), file] as const] : [],
    ),
  );
  if (files.has("moodle_backup.xml")) return readBackup(course, files);
  if (index.endsWith("moodle.xml"))
    throw new Unconvertible(
      "This backup is from Moodle 1.9 or older. Restore it in a newer Moodle, and back it up there.",
    );
  if (index === "")
    throw new Unconvertible(
      "This isn't a course package. Lyceum reads Common Cartridge, Canvas exports, Moodle backups and SCORM.",
    );
  const manifest = files.get("imsmanifest.xml");
  const text = documentText(manifest);
  // Blackboard and Brightspace exports look like Common Cartridge, but keep quizzes and visibility settings in proprietary files.
  if (
    /"(course|resource)\/x-bb-|d2l_2p0:material_type=/.test(text) &&
    !/<schema>[^<]{0,20}Cartridge/.test(text)
  )
    throw new Unconvertible(
      "This is Blackboard's or Brightspace's own format. Export the course again, as Common Cartridge.",
    );
  if (!/scormtype\s*=|<schema>\s*ADL SCORM/i.test(text)) return readCartridge(course, files);
  course.title = documentXml(manifest).all("organization")[0]?.value("title") ?? "";
  // Authoring tools reuse identifiers, so only equal content is the same package.
  const key = keyFrom("scorm", ...[...files.values()].map(({ sha256 }) => sha256).sort());
  const file = { sha256: null, fileName: "package.zip" };
  course.add({ ...newItem(key, "scorm_package", course.title), moduleKey: null, file });
  return "scorm";
}

function tidied(item: FoundItem): FoundItem {
  const all = [...new Set(item.notes)];
  const formats = all.flatMap((note) => /^Formatting is removed: (.*)\.$/.exec(note)?.[1] ?? []);
  const notes = all
    .filter((note) => !note.startsWith("Formatting is removed"))
    .map((note) => excerpt(note, 300));
  if (notes.length > notesMax) notes.push(`And ${notes.splice(notesMax - 1).length} more changes.`);
  if (formats.length > 0) notes.push(`Formatting is removed: ${formats.join(", ")}.`);
  const file = item.file && { ...item.file, fileName: excerpt(item.file.fileName.slice(-200), 200) };
  return {
    ...item,
    title: excerpt(item.title, 200) || "Untitled",
    text: item.text.toWellFormed(),
    file,
    notes,
  };
}

function* itemChunks(items: readonly FoundItem[]): Generator<Chunk> {
  const waiting: FoundItem[] = [];
  let length = 0;
  let sentLength = 0;
  for (const item of items) {
    waiting.push(item);
    length += JSON.stringify(item).length;
    if (length > textLengthMax)
      throw new Unconvertible("This package has too much text. Export the course in parts.");
    if (length - sentLength < chunkLengthMax) continue;
    yield { kind: "items", items: waiting.splice(0) };
    sentLength = length;
  }
  yield { kind: "items", items: waiting };
}

async function* byteChunks(chunks: AsyncIterable<Buffer>): AsyncGenerator<Chunk> {
  const waiting: Buffer[] = [];
  let bytes = 0;
  for await (const chunk of chunks) {
    waiting.push(chunk);
    bytes += chunk.length;
    if (bytes < chunkBytesMax) continue;
    yield { kind: "bytes", bytes: Buffer.concat(waiting.splice(0)) };
    bytes = 0;
  }
  if (bytes > 0) yield { kind: "bytes", bytes: Buffer.concat(waiting) };
}
