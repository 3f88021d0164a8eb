/** Reads each type of resource in a cartridge. */
import { posix } from "node:path";
import type { JsonObject } from "#base/json.ts";
import { escaped } from "#engines/xml/tags.ts";
import { Unconvertible } from "#engines/xml/unconvertible.ts";
import type { Xml } from "#engines/xml/xml.ts";
import { documentText, documentXml, markRestricted, setLink } from "../found-course.ts";
import type { FoundItem } from "../found-item.ts";
import { addHtml, headOf } from "../page-text.ts";
import { roundPoints } from "../quiz-slots.ts";
import { canvasTime, isUnpublished } from "./canvas-values.ts";
import type { Cartridge, Resource } from "./cartridge.ts";
import { readColumn, readRubric } from "./read-grading.ts";
import { type Banks, readQuiz } from "./read-quiz.ts";

interface Reader {
  readonly kind: FoundItem["kind"];
  read(item: FoundItem): void;
}

/** Null for a resource that is only a part of another, or of a type that we don't know. */
export function readerOf(cartridge: Cartridge, resource: Resource, banks: Banks): Reader | null {
  const { type, path, paths } = resource;
  const as = (kind: FoundItem["kind"], read: typeof readPage): Reader => ({
    kind,
    read: (item) => read(item, resource, cartridge),
  });
  if (type.startsWith("imswl")) return as("link", readLink);
  if (type.startsWith("imsdt")) return as("discussion", readDiscussion);
  if (type.startsWith("imsbasiclti")) return as("tool_link", readToolLink);
  if (type.startsWith("imsqti_xmlv1p2") && !type.endsWith("question-bank"))
    return { kind: "quiz", read: (item) => readQuiz(item, resource, cartridge, banks) };
  if (type.startsWith("assignment_xml")) return as("assignment", readAssignment);
  if (type !== "webcontent" && !type.startsWith("associatedcontent")) return null;
  if (paths.some((each) => each.endsWith("/assignment_settings.xml")))
    return as("assignment", readCanvasAssignment);
  // In Canvas, an HTML file among the course's files is no page.
  const isUpload =
    path.startsWith("web_resources/") && cartridge.files.has("course_settings/canvas_export.txt");
  if (/\.html?$/i.test(path) && !isUpload) return as("page", readPage);
  return type === "webcontent" ? as("file", readFile) : null;
}

/** Whether Canvas only showed a page or discussion from a date, or to some students. */
function isHeldBack(setting: (name: string) => string | undefined): boolean {
  return (
    ["unlock_at", "publish_at", "delayed_post_at"].some(setting) ||
    setting("only_visible_to_overrides") === "true"
  );
}

function readPage(item: FoundItem, { path }: Resource, { course, files, addressesIn }: Cartridge): void {
  item.title ||= posix.basename(path);
  const html = documentText(files.get(path));
  const { title, meta } = headOf(html);
  if (title !== "" && item.title === posix.basename(path)) item.title = title;
  if (meta.get("workflow_state") === "unpublished") item.isPublished = false;
  if (isHeldBack((name) => meta.get(name))) markRestricted(item);
  addHtml(course, item, html, addressesIn(path));
}

function readFile(item: FoundItem, { path }: Resource, { files, fileItem }: Cartridge): void {
  const { title, file } = fileItem(item.key, path);
  item.title ||= title;
  if (!files.get(path)?.bytes) throw new Unconvertible("Its file is empty, or missing from the package.");
  item.file = file;
}

function readLink(item: FoundItem, { path }: Resource, { files }: Cartridge): void {
  const link = documentXml(files.get(path));
  item.title ||= link.value("title") ?? "";
  setLink(item, link.child("url")?.attribute("href") ?? "");
}

function readToolLink(item: FoundItem, { path }: Resource, { files }: Cartridge): void {
  const link = documentXml(files.get(path));
  item.title ||= link.value("title") ?? "";
  setLink(item, link.value("secure_launch_url") ?? link.value("launch_url") ?? "");
  const custom = link.child("custom")?.children("property") ?? [];
  item.settings.custom = Object.fromEntries(
    custom.map((each) => [each.attribute("name") ?? "", each.text()]),
  );
}

/** The title, text and attachments of a discussion or an assignment. Attachments become links to files. */
function readDescribed(item: FoundItem, path: string, { course, files, addressesIn }: Cartridge): Xml {
  const root = documentXml(files.get(path));
  item.title ||= root.value("title") ?? "";
  const text = root.value("text") ?? "";
  const isHtml = root.child("text")?.attribute("texttype") !== "text/plain";
  const links = root.all("attachment").flatMap((each) => {
    const address = each.attribute("href") ?? "";
    // Other roles are for instructors: a solution must not be linked from the instructions.
    if (!/^(Learner|All)?$/.test(each.attribute("role") ?? "")) return [];
    return `<p><a href="${escaped(address)}">${escaped(posix.basename(address))}</a></p>`;
  });
  addHtml(
    course,
    item,
    (isHtml ? text : escaped(text).replaceAll("\n", "<br>")) + links.join(""),
    addressesIn(path),
  );
  return root;
}

function readDiscussion(item: FoundItem, { path, paths }: Resource, cartridge: Cartridge): void {
  readDescribed(item, path, cartridge);
  const settings = cartridge.optionalXml(paths.find((each) => each !== path && each.endsWith(".xml")));
  if (settings?.value("type") === "announcement")
    throw new Unconvertible(
      "This is an announcement to the earlier class. Post it again if it still applies.",
    );
  if (isUnpublished(settings)) item.isPublished = false;
  for (const each of [settings, settings?.child("assignment")])
    if (isHeldBack((name) => each?.value(name))) markRestricted(item);
  if (settings?.child("assignment") !== undefined)
    item.notes.push("It was graded. In Lyceum, add an assignment to grade a discussion.");
}

/** https://www.imsglobal.org/cc/ccv1p3/AssignmentContentType.html */
function readAssignment(item: FoundItem, { path }: Resource, cartridge: Cartridge): void {
  const root = readDescribed(item, path, cartridge);
  const formats = root.all("format").map((each) => each.attribute("type"));
  const acceptsText = formats.some((format) => format !== "file");
  item.settings = {
    pointsMax: roundPoints(Number(root.child("gradable")?.attribute("points_possible"))),
    acceptsText,
    filesMax: acceptsText && !formats.includes("file") ? 0 : filesPerAttempt,
  };
  const canvas = root.child("extensions")?.child("assignment");
  if (canvas !== undefined) readCanvasSettings(item, canvas, cartridge);
}

function readCanvasAssignment(item: FoundItem, { paths }: Resource, cartridge: Cartridge): void {
  const { course, files, addressesIn } = cartridge;
  const settings = documentXml(
    files.get(paths.find((each) => each.endsWith("/assignment_settings.xml")) ?? ""),
  );
  item.title = settings.value("title") ?? item.title;
  const page = paths.find((each) => each.endsWith(".html"));
  if (page !== undefined) addHtml(course, item, documentText(files.get(page)), addressesIn(page));
  readCanvasSettings(item, settings, cartridge);
}

/** Canvas doesn't limit the files per attempt, so we allow our maximum. */
const filesPerAttempt = 20;

function readCanvasSettings(item: FoundItem, canvas: Xml, cartridge: Cartridge): void {
  const types = canvas.value("submission_types") ?? "";
  const acceptsText = /online_text_entry|online_url/.test(types);
  const attempts = Number(canvas.value("allowed_attempts"));
  item.settings = {
    pointsMax: roundPoints(Number(canvas.value("points_possible"))),
    dueAt: canvasTime(canvas, "due_at"),
    availableFrom: canvasTime(canvas, "unlock_at"),
    untilAt: canvasTime(canvas, "lock_at"),
    acceptsText,
    filesMax: acceptsText && !/online_upload|media_recording/.test(types) ? 0 : filesPerAttempt,
    acceptedEndings:
      canvas
        .value("allowed_extensions")
        ?.toLowerCase()
        .match(/[^\s,.]+/g) ?? [],
    attemptsMax: attempts > 0 ? attempts : null,
    isAnonymous: canvas.value("anonymous_grading") === "true",
  } satisfies JsonObject;
  const isForSome = canvas.value("only_visible_to_overrides") === "true";
  if (isUnpublished(canvas) || isForSome) item.isPublished = false;
  const notes = [
    isForSome && "It was only for some students, so it's a draft.",
    types.includes("external_tool") && "Students worked on it in an external tool. Here, they upload files.",
    /^(none|on_paper|not_graded|)$/.test(types) && "It took no submissions. Here, students can upload files.",
    canvas.value("has_group_category") === "true" && "It was group work. Choose a group set for it.",
    canvas.value("peer_reviews") === "true" && "Peer reviews aren't imported.",
  ];
  item.notes.push(...notes.filter((note) => note !== false));
  readColumn(item, canvas, cartridge);
  readRubric(item, canvas, cartridge);
}
