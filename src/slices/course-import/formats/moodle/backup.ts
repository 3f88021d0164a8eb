/** The files of a Moodle backup, and what the addresses in its texts mean: https://docs.moodle.org/dev/Backup_2.0 */
import { unescape as percentDecoded } from "node:querystring";
import { marked } from "marked";
import { escaped } from "#engines/xml/tags.ts";
import { parseXml, type Xml } from "#engines/xml/xml.ts";
import { plainFromHtml } from "#slices/question-bank/formats/api.ts";
import type { PackedFile } from "../archive.ts";
import { documentText, type FoundCourse, keyFrom, newItem } from "../found-course.ts";
import type { FoundItem } from "../found-item.ts";
import { addHtml } from "../page-text.ts";

/** A file as Moodle lists it. Its bytes are stored under their hash. */
export interface StoredFile {
  readonly context: string;
  readonly component: string;
  readonly area: string;
  readonly itemId: string;
  /** With its folders: "/images/map.png". */
  readonly path: string;
  readonly name: string;
  readonly isMain: boolean;
  /** Where its bytes are in the backup. */
  readonly storedAt: string;
}

/** Which files belong to a text. What is left out can be anything. */
export type FileArea = Partial<Pick<StoredFile, "context" | "component" | "area" | "itemId">>;

/** Since Moodle 4, for an address that was copied from another activity. Other areas can have students' work. */
const otherActivityFile =
  /^\$@PLUGINFILEBYCONTEXT\*(\d+)@\$\/(mod_(?:folder|label|page|resource))\/(content|intro)(\/.*)/s;

export type Backup = ReturnType<typeof openBackup>;

export function openBackup(course: FoundCourse, files: ReadonlyMap<string, PackedFile>) {
  const textAt = (path: string) =>
    documentText(files.get(path))
      .replaceAll("$@NULL@$", "")
      // Moodle writes control characters as they are, although XML forbids them.
      .replaceAll(/(?![\t\n\r])\p{Cc}/gu, " ");
  const xmlAt = (path: string) => parseXml(textAt(path));

  /** Undefined if it's missing or damaged, for files that the course can do without. */
  function optionalXml(path: string): Xml | undefined {
    if (!files.has(path)) return undefined;
    try {
      return xmlAt(path);
    } catch {
      course.ignored.add(`${path} (can't be read)`);
      return undefined;
    }
  }

  /** The elements of a long list, one at a time, because all of them together can be too large to parse. */
  function* recordsAt(path: string, name: string): Generator<Xml> {
    if (!files.has(path)) return;
    for (const part of textAt(path).split(`<${name} id=`).slice(1))
      yield parseXml(`<${name} id=${part.slice(0, part.lastIndexOf(`</${name}>`))}</${name}>`);
  }

  const information = xmlAt("moodle_backup.xml").child("information");
  course.title = plainFromHtml(information?.value("original_course_fullname"));
  const site = information?.value("original_site_identifier_hash") ?? course.title;
  const keyOf = (...parts: string[]) => keyFrom("moodle", site, ...parts);

  const stored = [...recordsAt("files.xml", "file").map(storedFileOf)].filter(({ name }) => name !== ".");
  const byPath = Map.groupBy(stored, ({ path }) => path);
  const byContext = Map.groupBy(stored, ({ context }) => context);
  const isIn = (area: FileArea) => (file: StoredFile) =>
    Object.entries(area).every(([name, value]) => file[name as keyof FileArea] === value);

  /** The file that an address in a text means. Courses from Moodle 1.9 have one folder for all their files. */
  function storedFileAt(address: string, area: FileArea): StoredFile | undefined {
    const decoded = percentDecoded(
      address.replaceAll("$@SLASH@$", "/").replace(/([?#]|\$@FORCEDOWNLOAD@\$).*/s, ""),
    );
    const [, context, component, name = "", rest = ""] = otherActivityFile.exec(decoded) ?? [];
    if (context !== undefined && component !== undefined) {
      // A number before the path only keeps browsers from showing an old version.
      const path = name === "intro" ? rest : rest.replace(/^\/\d+/, "");
      return byPath.get(path.normalize())?.find(isIn({ context, component, area: name }));
    }
    const [, base, path = ""] = /^(@@PLUGINFILE@@|\$@FILEPHP@\$)(.*)/s.exec(decoded) ?? [];
    return byPath.get(path.normalize())?.find(isIn(base === "@@PLUGINFILE@@" ? area : { area: "legacy" }));
  }

  function fileItem({ context, area, itemId, path, name, storedAt }: StoredFile): FoundItem {
    const packed = files.get(storedAt);
    const item = newItem(keyOf("file", context, area, itemId, path), "file", name);
    if (packed?.bytes) return { ...item, file: { sha256: packed.sha256, fileName: name } };
    return { ...item, isRefused: true, notes: ["Its file is empty, or missing from the backup."] };
  }

  function linkedItem(address: string, area: FileArea): string | undefined {
    const [, kind, id = ""] =
      /^\$@(\w{1,40}?)(?:VIEWBYID\w{0,40}|BYID)\*(\d+)/.exec(percentDecoded(address)) ?? [];
    if (kind === "COURSE") return "";
    if (kind !== undefined) return keyOf(kind === "COURSESECTION" ? "section" : "activity", id);
    const file = storedFileAt(address, area);
    return file && course.offerFile(fileItem(file), false);
  }

  return {
    course,
    files,
    information,
    xmlAt,
    optionalXml,
    recordsAt,
    keyOf,
    storedFileAt,
    fileItem,
    filesIn: (area: FileArea & { readonly context: string }) =>
      (byContext.get(area.context) ?? []).filter(isIn(area)),
    /** Adds HTML, whose files are in `area`, to the text of an item. */
    addText(item: FoundItem, html: string, area: FileArea): void {
      addHtml(course, item, html, {
        file: (address) => files.get(storedFileAt(address, area)?.storedAt ?? ""),
        item: (address) => linkedItem(address, area),
      });
    },
  };
}

function storedFileOf(file: Xml): StoredFile {
  const field = (name: string) => file.value(name) ?? "";
  const hash = field("contenthash");
  return {
    context: field("contextid"),
    component: field("component"),
    area: field("filearea"),
    itemId: field("itemid"),
    path: (field("filepath") + field("filename")).normalize(),
    name: field("filename"),
    isMain: field("sortorder") === "1",
    storedAt: `files/${hash.slice(0, 2)}/${hash}`,
  };
}

/** Moodle's formats of text by number, with their names in Moodle XML. */
export const textFormats: Readonly<Record<string, string>> = {
  0: "moodle_auto_format",
  1: "html",
  2: "plain_text",
  4: "markdown",
};

/** A field as HTML. Its format is in the field next to it. */
export function htmlIn(element: Xml, name: string): string {
  const text = element.value(name) ?? "";
  switch (textFormats[element.value(`${name}format`) ?? "1"]) {
    case "markdown":
      return marked.parse(text, { async: false });
    case "plain_text":
      return escaped(text).replaceAll("\n", "<br>");
    case "moodle_auto_format":
      return text.replaceAll(/(?<!>)\n(?![ \t]*<)/g, "<br>");
    default:
      return text;
  }
}

/** Milliseconds UTC, or null. Moodle writes seconds, and 0 for never. */
export const moodleTime = (element: Xml, name: string): number | null =>
  Number(element.value(name)) * 1_000 || null;
