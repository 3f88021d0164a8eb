/** Reads Common Cartridge 1.0 to 1.3. A Canvas export is a cartridge with more settings, in files of its own. */
import { Unconvertible } from "#engines/xml/unconvertible.ts";
import type { Xml } from "#engines/xml/xml.ts";
import type { CourseFormat } from "../../schema.ts";
import type { PackedFile } from "../archive.ts";
import { type FoundCourse, newItem, setLink } from "../found-course.ts";
import type { FoundItem } from "../found-item.ts";
import { type Cartridge, openCartridge, type Resource } from "./cartridge.ts";
import { ownItemsOf } from "./own-items.ts";
import { readAssignmentGroups } from "./read-grading.ts";
import { readBanks } from "./read-quiz.ts";
import { readerOf } from "./read-resource.ts";

export function readCartridge(course: FoundCourse, files: ReadonlyMap<string, PackedFile>): CourseFormat {
  const cartridge = openCartridge(course, files);
  const own = ownItemsOf(cartridge);
  const banks = own === null ? readBanks(cartridge) : new Map();
  const isLocked = readLocks(cartridge);
  readAssignmentGroups(cartridge);

  function addResource(resource: Resource, title: string): FoundItem {
    const { kind, read } = readerOf(cartridge, resource, banks) ?? unknownType(resource);
    const item = { ...newItem(resource.key, kind, title), isPublished: !isLocked(resource) };
    return course.add(item, own?.readerOf(item.key) ?? read);
  }

  readOutline(cartridge, addResource, (module) => own?.readerOf(module.key)?.(module));
  own?.addTheRest();
  // The images of a page, and the settings of a quiz, are resources too.
  const dependencies = new Set(
    [...cartridge.resources.values()].flatMap(({ path, paths }) => paths.filter((each) => each !== path)),
  );
  for (const resource of cartridge.resources.values()) {
    const kind = readerOf(cartridge, resource, banks)?.kind;
    if (course.get(resource.key) !== undefined || kind === undefined) continue;
    if (kind === "tool_link") course.ignored.add("external tools that aren't in a module");
    else if (kind !== "file") addResource(resource, "");
    else if (files.get(resource.path)?.bytes) {
      const file = {
        ...cartridge.fileItem(resource.key, resource.path),
        isPublished: !isLocked(resource),
      };
      course.offerFile(file, own === null && !dependencies.has(resource.path));
    } else course.ignored.add(`${resource.path} (missing or empty)`);
  }
  if (cartridge.unusedRubrics.size > 0) course.ignored.add("rubrics that no assignment uses");
  for (const [name, part] of Object.entries(canvasParts))
    if (cartridge.optionalXml(`course_settings/${name}.xml`)?.children().length) course.ignored.add(part);
  return [...files.keys()].some((path) => path.startsWith("course_settings/"))
    ? "canvas"
    : "common_cartridge";
}

/** What students couldn't open. Canvas also locks single files, and folders with all that is in them. */
function readLocks({ optionalXml }: Cartridge): (resource: Resource) => boolean {
  const settings = optionalXml("course_settings/files_meta.xml");
  const locked = (name: string) =>
    (settings?.all(name) ?? []).filter(
      (each) => each.value("locked") === "true" || each.value("unlock_at") !== undefined,
    );
  const files = new Set(locked("file").map((file) => file.attribute("identifier")));
  const folders = locked("folder").map((folder) => `web_resources/${folder.attribute("path")}/`.normalize());
  return ({ identifier, path, isForInstructors }) =>
    isForInstructors || files.has(identifier) || folders.some((folder) => path.startsWith(folder));
}

const canvasParts = {
  learning_outcomes: "outcomes",
  events: "calendar events",
  grading_standards: "grading schemes",
};

const unknownType = ({ type }: Resource) => ({
  kind: "other" as const,
  read() {
    throw new Unconvertible(`Lyceum has nothing like content of the type "${type}".`);
  },
});

/** Adds the modules and what is in them. Lyceum has one level, so a folder in a folder becomes a module of its own. */
function readOutline(
  cartridge: Cartridge,
  addResource: (resource: Resource, title: string) => FoundItem,
  completeModule: (module: FoundItem) => void,
): void {
  const { course, manifest, resources, keyOf } = cartridge;
  const canvasModules = cartridge.optionalXml("course_settings/module_meta.xml")?.children("module") ?? [];
  const canvasSettings = new Map(
    [...canvasModules, ...canvasModules.flatMap((each) => each.all("item"))].map((each) => [
      each.attribute("identifier"),
      each,
    ]),
  );

  function readEntry(entry: Xml, parent: FoundItem | null): void {
    const identifier = entry.attribute("identifier") ?? "";
    const title = entry.value("title") ?? "";
    const settings = canvasSettings.get(identifier);
    const children = entry.children("item");
    const reference = entry.attribute("identifierref");
    const isPublished =
      settings?.value("workflow_state") !== "unpublished" &&
      entry.attribute("isvisible")?.toLowerCase() !== "false";
    if (reference !== undefined || settings?.value("url") !== undefined) {
      const item = contentOf(
        resources.get(reference ?? ""),
        newItem(keyOf(identifier), "other", title),
        settings,
      );
      if (item.moduleKey !== undefined)
        item.notes.push("It's in the outline more than once. Lyceum shows it in the first place.");
      else
        Object.assign(item, { moduleKey: parent?.key ?? null, isPublished: item.isPublished && isPublished });
      for (const child of children) readEntry(child, parent);
    } else if (parent !== null && children.length === 0)
      parent.notes.push(`The heading "${title}" is left out.`);
    else {
      const module = newItem(
        keyOf(identifier),
        "module",
        parent === null ? title : `${parent.title}: ${title}`,
      );
      const notes = hasRules(settings)
        ? ["Its opening date and prerequisites aren't imported, so it's a draft."]
        : [];
      const isOpen = isPublished && notes.length === 0 && parent?.isPublished !== false;
      course.add({ ...module, notes, isPublished: isOpen }, completeModule);
      for (const child of children) readEntry(child, course.get(module.key) ?? null);
    }
  }

  /** Canvas keeps the address of a link with the module, because many links can use one tool. */
  function contentOf(resource: Resource | undefined, entry: FoundItem, settings: Xml | undefined): FoundItem {
    const url = settings?.value("url");
    if (url !== undefined) {
      const kind = settings?.value("content_type") === "ExternalUrl" ? "link" : "tool_link";
      const key = kind === "link" ? (resource?.key ?? entry.key) : entry.key;
      return course.add({ ...entry, key, kind }, (item) => setLink(item, url));
    }
    if (resource !== undefined) return course.get(resource.key) ?? addResource(resource, entry.title);
    return course.add({
      ...entry,
      isRefused: true,
      notes: ["The outline names it, but the package doesn't have it."],
    });
  }

  const top = manifest.all("organization")[0]?.children("item") ?? [];
  // The standard wants one root around everything, without a title.
  const isRoot =
    top.length === 1 &&
    top[0]?.attribute("identifierref") === undefined &&
    top[0]?.value("title") === undefined;
  for (const entry of isRoot ? (top[0]?.children("item") ?? []) : top) readEntry(entry, null);
}

function hasRules(settings: Xml | undefined): boolean {
  return (
    settings?.value("unlock_at") !== undefined ||
    settings?.value("require_sequential_progress") === "true" ||
    (settings?.all("prerequisite").length ?? 0) > 0
  );
}
