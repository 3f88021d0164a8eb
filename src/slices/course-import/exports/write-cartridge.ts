/** Writes Common Cartridge 1.3: https://www.imsglobal.org/cc/ccv1p3/imscc_Implementation-v1p3.html */

import { replacedInJson } from "#base/json.ts";
import { type Content, escaped, fieldTags, tag, xmlDeclaration } from "#engines/xml/tags.ts";
import { type ArchiveEntry, textEntry } from "#kernel/files/archive.ts";
import { safeName } from "#kernel/files/archive-names.ts";
import type { FileReference } from "#kernel/files/held-blobs.ts";
import { htmlWriter, imageIdOf } from "#slices/question-bank/formats/api.ts";
import { filesIn } from "../carried-rows.ts";
import { type OwnItem, ownFilePath, ownItemsPath, ownPrefix } from "../formats/cartridge/own-format.ts";
import { keyOfId, linkPattern, linkTo } from "../formats/found-item.ts";
import type { ExportedItem } from "./list-items.ts";
import { writeBank } from "./write-quiz.ts";
import { writers } from "./write-resource.ts";
import type { Writing } from "./writing.ts";

/** The standard's type for files that only one program understands. Others ignore them. */
const ownType = "associatedcontent/imscc_xmlv1p3/learning-application-resource";

const identifierOf = ({ id }: Pick<ExportedItem, "id">) => ownPrefix + keyOfId(id);
const imageName = (image: FileReference) =>
  `${imageIdOf(image.sha256)}.${image.mediaType.replace("image/", "")}`;
const addressOf = (path: string) => path.split("/").map(encodeURIComponent).join("/");

/** Each item has a folder of its own, so that all are equally far from each other and from the images. */
function pathOf(item: ExportedItem): string {
  const name = item.file
    ? safeName(item.file.fileName).replaceAll(/[%#]/g, "_")
    : writers[item.kind]?.fileName;
  return `${keyOfId(item.id)}/${name}`;
}

/** The entries of the package, with the manifest first. */
export function writeCartridge(
  course: { readonly courseId: string; readonly title: string },
  listed: readonly ExportedItem[],
  modifiedAt: number,
): ArchiveEntry[] {
  const byKey = new Map(listed.map((item) => [keyOfId(item.id), item]));
  const items = listed.map((item) => ({
    ...item,
    text: withKeys(item.text, course.courseId, byKey),
    settings: replacedInJson(item.settings, (json) => withKeys(json, course.courseId, byKey)),
  }));
  const images = new Map(
    items.flatMap((item) => item.images.map((image) => [imageIdOf(image.sha256), image] as const)),
  );
  const imageFileName = (id: string) => {
    const image = images.get(id);
    return image === undefined ? "missing.png" : imageName(image);
  };
  const writing: Writing = {
    questions: new Map(items.filter(({ kind }) => kind === "question").map((item) => [item.id, item])),
    imageFileName,
    html(markdown, base) {
      const html = htmlWriter((id) => `${base}/images/${imageFileName(id)}`)(markdown);
      return html.replaceAll(linkPattern, (_, key: string) => {
        const target = byKey.get(key);
        return target === undefined || !isStandard(target) ? "#" : `${base}/${addressOf(pathOf(target))}`;
      });
    },
  };

  const entries: ArchiveEntry[] = [];
  const resources: string[] = [];
  function addResource(
    identifier: string,
    type: string,
    path: string,
    content: string | Pick<FileReference, "sha256" | "bytes">,
    uses: readonly FileReference[] = [],
  ) {
    entries.push(
      typeof content === "string"
        ? textEntry(path, content, modifiedAt)
        : { path, bytes: content.bytes, sha256: content.sha256, text: null, modifiedAt },
    );
    // Only web content and the like may name a file to open.
    const href = /^(webcontent|associatedcontent|assignment)/.test(type) ? addressOf(path) : undefined;
    const dependencies = uses.map((image) =>
      tag("dependency", { identifierref: `image-${imageIdOf(image.sha256)}` }),
    );
    resources.push(
      tag("resource", { identifier, type, href }, tag("file", { href: addressOf(path) }), dependencies),
    );
  }
  for (const item of items) {
    const writer = writers[item.kind];
    if (item.file !== null) addResource(identifierOf(item), "webcontent", pathOf(item), item.file);
    else if (writer !== undefined)
      addResource(
        identifierOf(item),
        writer.type,
        pathOf(item),
        writer.write(item, identifierOf(item), writing),
        item.images,
      );
  }
  if (writing.questions.size > 0)
    addResource(
      "question-bank",
      "imsqti_xmlv1p2/imscc_xmlv1p3/question-bank",
      "bank/questions.xml",
      writeBank(writing),
    );
  for (const [id, image] of images)
    addResource(`image-${id}`, "webcontent", `images/${imageName(image)}`, image);
  const positions = new Map(inOutlineOrder(items).map(({ id }, at) => [id, at]));
  const ownItems = items.map((item) => ownItemOf(item, positions.get(item.id) ?? positions.size));
  addResource("own-items", ownType, ownItemsPath, JSON.stringify({ items: ownItems }));
  const rowFiles = items.flatMap(({ rows }) => rows.flatMap(({ row }) => filesIn(row)));
  for (const [sha256, bytes] of new Map(rowFiles.map((file) => [String(file.sha256), Number(file.bytes)])))
    addResource(`own-file-${sha256}`, ownType, ownFilePath(sha256), { sha256, bytes });
  return [textEntry("imsmanifest.xml", manifestOf(course, items, resources), modifiedAt), ...entries];
}

/** Links within the course become links by key. */
function withKeys(text: string, courseId: string, items: ReadonlyMap<string, ExportedItem>): string {
  const ownLink = new RegExp(`(?<=\\]\\()(?:https?://[^/\\s)]+)?/courses/${courseId}([^\\s)"\\\\]*)`, "g");
  return text.replaceAll(ownLink, (_, rest: string) => {
    const key = keyOfId(/[0-9a-f-]{36}/.exec(rest)?.[0] ?? "");
    return linkTo(items.has(key) ? key : "");
  });
}

/** Whether other systems get it as a resource. */
const isStandard = (item: ExportedItem) => item.file !== null || writers[item.kind] !== undefined;

/** The items that the outline has, module by module. */
function inOutlineOrder(items: readonly ExportedItem[]): ExportedItem[] {
  const placed = items
    .filter(({ order }) => order !== undefined)
    .sort((one, other) => (one.order ?? 0) - (other.order ?? 0));
  const byModule = Map.groupBy(placed, ({ moduleId }) => moduleId);
  const moduleIds = items.flatMap(({ kind, id }) => (kind === "module" ? id : []));
  return [null, ...moduleIds].flatMap((moduleId) => byModule.get(moduleId) ?? []);
}

function ownItemOf(item: ExportedItem, position: number): OwnItem {
  const settings = JSON.stringify(item.settings).replaceAll(/(?<="itemId":")[0-9a-f-]{36}/g, keyOfId);
  return {
    key: keyOfId(item.id),
    kind: item.kind,
    title: item.title,
    text: item.text,
    isPublished: item.isPublished,
    images: item.images.map((image) => `images/${imageName(image)}`),
    file: item.file && { path: pathOf(item), fileName: item.file.fileName },
    settings: JSON.parse(settings),
    rows: [...item.rows],
    position,
    ...(item.order !== undefined && { moduleKey: item.moduleId && keyOfId(item.moduleId) }),
  };
}

function manifestOf(
  course: { readonly courseId: string; readonly title: string },
  items: readonly ExportedItem[],
  resources: Content,
): string {
  const placed = inOutlineOrder(items).filter(isStandard);
  const entriesIn = (moduleId: string | null) =>
    placed
      .filter((item) => item.moduleId === moduleId)
      .map((item) =>
        tag(
          "item",
          { identifier: `item-${keyOfId(item.id)}`, identifierref: identifierOf(item) },
          fieldTags({ title: item.title }),
        ),
      );
  const modules = items
    .filter(({ kind }) => kind === "module")
    .map((module) =>
      tag(
        "item",
        { identifier: identifierOf(module) },
        fieldTags({ title: module.title }),
        entriesIn(module.id),
      ),
    );
  const title = tag("lomimscc:title", {}, tag("lomimscc:string", {}, escaped(course.title)));
  const manifest = tag(
    "manifest",
    {
      identifier: identifierOf({ id: course.courseId }),
      xmlns: "http://www.imsglobal.org/xsd/imsccv1p3/imscp_v1p1",
      "xmlns:lomimscc": "http://ltsc.ieee.org/xsd/imsccv1p3/LOM/manifest",
    },
    tag(
      "metadata",
      {},
      fieldTags({ schema: "IMS Common Cartridge", schemaversion: "1.3.0" }),
      tag("lomimscc:lom", {}, tag("lomimscc:general", {}, title)),
    ),
    tag(
      "organizations",
      {},
      tag(
        "organization",
        { identifier: "outline", structure: "rooted-hierarchy" },
        tag("item", { identifier: "root" }, entriesIn(null), modules),
      ),
    ),
    tag("resources", {}, resources),
  );
  return `${xmlDeclaration}${manifest}\n`;
}
