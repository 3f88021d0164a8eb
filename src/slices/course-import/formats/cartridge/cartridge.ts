/** The manifest of a Common Cartridge, and what the addresses in its texts mean: https://www.imsglobal.org/cc/ccv1p3/imscc_Implementation-v1p3.html */
import { posix } from "node:path";
import { unescape as percentDecoded } from "node:querystring";
import type { Xml } from "#engines/xml/xml.ts";
import type { PackedFile } from "../archive.ts";
import { documentXml, type FoundCourse, keyFrom, newItem } from "../found-course.ts";
import type { Addresses } from "../page-text.ts";
import { ownPrefix } from "./own-format.ts";

export interface Resource {
  readonly identifier: string;
  readonly key: string;
  readonly type: string;
  /** Its main file. */
  readonly path: string;
  /** Its files, and those of the resources that it depends on. */
  readonly paths: readonly string[];
  /** The standard's way to hide something from students. */
  readonly isForInstructors: boolean;
}

export type Cartridge = ReturnType<typeof openCartridge>;

export function openCartridge(course: FoundCourse, files: ReadonlyMap<string, PackedFile>) {
  const manifest = documentXml(files.get("imsmanifest.xml"));
  course.title = manifest.child("metadata")?.all("title")[0]?.value("string") ?? "";
  const loosely = (path: string) => path.toLowerCase().replaceAll(/[|:*?"<>]/g, "_");
  const loosePaths = new Map([...files.keys()].map((path) => [loosely(path), path]));

  /** Programs disagree about escaping and case, and unpacking on Windows replaces some characters. */
  function existing(path: string): string | undefined {
    const spellings = [path, percentDecoded(path), percentDecoded(path.replaceAll("+", " "))];
    const tidy = spellings.map((each) => posix.normalize(each.replaceAll("\\", "/")).normalize());
    return (
      tidy.find((each) => files.has(each)) ?? tidy.flatMap((each) => loosePaths.get(loosely(each)) ?? [])[0]
    );
  }

  /** Canvas's identifiers are hashes. Others, such as "res1", only mean something together with their course. */
  function keyOf(identifier: string, path = ""): string {
    if (new RegExp(`^${ownPrefix}[0-9a-f]{32}$`).test(identifier)) return identifier.slice(ownPrefix.length);
    if (/[0-9a-f]{32}|[0-9a-f-]{36}/i.test(identifier)) return keyFrom("cartridge", identifier);
    return keyFrom(
      "cartridge",
      course.title || (files.get("imsmanifest.xml")?.sha256 ?? ""),
      identifier,
      path,
    );
  }

  const elements = new Map(
    manifest.all("resource").map((each) => [each.attribute("identifier") ?? "", each]),
  );
  const referred = (element: Xml, name: string) =>
    element.children(name).flatMap((each) => elements.get(each.attribute("identifierref") ?? "") ?? []);
  const pathsOf = (element: Xml) =>
    [element, ...element.children("file")].flatMap((each) => {
      const path = each.attribute("href");
      if (!path) return [];
      if (URL.canParse(path)) return existing(path) ?? path;
      // Some programs repeat the base in each address.
      const places = [each.base + path, path].flatMap((place) => [place, place.replace(/[?#].*/s, "")]);
      return places.values().map(existing).find(Boolean) ?? each.base + path;
    });
  const resources = new Map<string, Resource>();
  for (const [name, listed] of elements) {
    // A variant is the better form of the same thing, for programs that can read it.
    const element = referred(listed, "variant")[0] ?? listed;
    const identifier = element.attribute("identifier") ?? "";
    const [start = "", ...listedFiles] = pathsOf(element);
    // A resource's address may lack the ending that its file has.
    const path = files.has(start)
      ? start
      : (listedFiles.find((each) => each.startsWith(`${start}.`)) ?? start);
    const paths = [element, ...referred(element, "dependency")].flatMap(pathsOf);
    const roles = [listed, element]
      .flatMap((each) => each.all("intendedEndUserRole"))
      .map((role) => role.value("value")?.toLowerCase());
    resources.set(name, {
      identifier,
      key: keyOf(identifier, path),
      type: element.attribute("type") ?? "",
      path,
      paths,
      isForInstructors: roles.includes("instructor") && !roles.includes("learner"),
    });
  }
  const byPath = new Map([...resources.values()].map((resource) => [resource.path, resource]));

  function pathIn(from: string, address: string): string | undefined {
    const path = address.replace(/[?#].*/s, "").replace(/^(\$|%24)IMS.CC.FILEBASE(\$|%24)\/?/i, "");
    const places = [posix.join(posix.dirname(from), path), `web_resources/${path}`, path];
    return path === "" ? undefined : places.flatMap((each) => existing(each) ?? [])[0];
  }

  /** Canvas links to its own pages with a placeholder, a kind, and an identifier or a page's name. */
  function canvasTarget(address: string): Resource | string | undefined {
    const [, rest] =
      /^\$(?:WIKI|CANVAS_OBJECT|CANVAS_COURSE)_REFERENCE\$([^?#]*)/.exec(percentDecoded(address)) ?? [];
    if (rest === undefined) return undefined;
    const [, kind, name = ""] = rest.split("/");
    if (kind === "modules" && name !== "" && name !== "items") return keyOf(name);
    return resources.get(name) ?? byPath.get(`wiki_content/${name}.html`) ?? "";
  }

  /** For the texts in the file at `from`. */
  const addressesIn = (from: string): Addresses => ({
    file(address) {
      const target = canvasTarget(address);
      return files.get((typeof target === "object" ? target.path : pathIn(from, address)) ?? "");
    },
    item(address) {
      const target = canvasTarget(address);
      if (target !== undefined) return typeof target === "string" ? target : target.key;
      const path = pathIn(from, address);
      if (path === undefined) return undefined;
      return byPath.get(path)?.key ?? course.offerFile(fileItem(keyOf("file", path), path), false);
    },
  });

  function fileItem(key: string, path: string) {
    const fileName = posix.basename(path);
    const file = files.get(path);
    return {
      ...newItem(key, "file", fileName),
      file: file === undefined ? null : { sha256: file.sha256, fileName },
    };
  }

  /** One of Canvas's own files. Undefined if it's missing or damaged, because the course can do without. */
  function optionalXml(path: string | undefined): Xml | undefined {
    if (path === undefined || !files.has(path)) return undefined;
    try {
      return documentXml(files.get(path));
    } catch {
      course.ignored.add(`${path} (can't be read)`);
      return undefined;
    }
  }

  const unusedRubrics = new Set(optionalXml("course_settings/rubrics.xml")?.children("rubric"));
  const rubrics = new Map([...unusedRubrics].map((each) => [each.attribute("identifier"), each]));

  return {
    course,
    files,
    manifest,
    resources,
    rubrics,
    unusedRubrics,
    keyOf,
    addressesIn,
    fileItem,
    optionalXml,
  };
}
