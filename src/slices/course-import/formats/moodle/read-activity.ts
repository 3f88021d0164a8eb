/** Reads each type of activity in a Moodle backup. The item already has its description as its text. */
import { escaped } from "#engines/xml/tags.ts";
import { excerpt, Unconvertible } from "#engines/xml/unconvertible.ts";
import type { Xml } from "#engines/xml/xml.ts";
import { looksLikeHtml } from "#slices/question-bank/formats/api.ts";
import { documentText, setLink } from "../found-course.ts";
import type { FoundItem } from "../found-item.ts";
import { roundPoints } from "../quiz-slots.ts";
import { type Backup, htmlIn, moodleTime, type StoredFile } from "./backup.ts";
import type { QuestionBank } from "./read-questions.ts";
import { readQuiz } from "./read-quiz.ts";

export interface ActivitySource {
  readonly activity: Xml;
  /** The id that its files are listed under. */
  readonly context: string;
  readonly backup: Backup;
  readonly bank: QuestionBank;
}

interface Reader {
  readonly kind: FoundItem["kind"];
  read(item: FoundItem, source: ActivitySource): void;
}

export const activityReaders: ReadonlyMap<string, Reader> = new Map(
  Object.entries<Reader>({
    page: { kind: "page", read: readPage },
    label: { kind: "page", read: readLabel },
    book: { kind: "page", read: readBook },
    lesson: { kind: "page", read: readLesson },
    glossary: { kind: "page", read: readGlossary },
    folder: { kind: "page", read: readFolder },
    resource: { kind: "file", read: readResource },
    url: { kind: "link", read: (item, { activity }) => setLink(item, activity.value("externalurl") ?? "") },
    assign: { kind: "assignment", read: readAssignment },
    assignment: { kind: "assignment", read: readOldAssignment },
    quiz: { kind: "quiz", read: readQuiz },
    forum: { kind: "discussion", read: readForum },
    hsuforum: { kind: "discussion", read: readForum },
    lti: { kind: "tool_link", read: readToolLink },
    scorm: { kind: "scorm_package", read: readScorm },
  }),
);

const heading = (level: number, title = "") =>
  `<h${level}>${looksLikeHtml(title) ? title : escaped(title)}</h${level}>`;

/** Links to files, which are imported because of that. */
function addFileLinks(item: FoundItem, { backup, context }: ActivitySource, area: string): void {
  const linkOf = ({ path }: StoredFile) =>
    `<li><a href="@@PLUGINFILE@@${escaped(path.split("/").map(encodeURIComponent).join("/"))}">${escaped(path.slice(1))}</a></li>`;
  const links = backup.filesIn({ context, area }).map(linkOf);
  if (links.length > 0) backup.addText(item, `<ul>${links.join("")}</ul>`, { context, area });
}

function readPage(item: FoundItem, { activity, backup, context }: ActivitySource): void {
  backup.addText(item, htmlIn(activity, "content"), { context, area: "content" });
}

function readLabel(item: FoundItem): void {
  item.title = excerpt(item.title, 80);
  item.notes.push("This text was on the course page. Here, it's a page of its own.");
}

function readBook(item: FoundItem, { activity, backup, context }: ActivitySource): void {
  const numberOf = (chapter: Xml) => Number(chapter.value("pagenum"));
  for (const chapter of activity.all("chapter").sort((one, other) => numberOf(one) - numberOf(other))) {
    const title = chapter.value("title");
    if (chapter.value("hidden") === "1") item.notes.push(`The hidden chapter "${title}" is left out.`);
    else {
      const html = heading(chapter.value("subchapter") === "1" ? 3 : 2, title) + htmlIn(chapter, "content");
      backup.addText(item, html, { context, area: "chapter", itemId: chapter.attribute("id") ?? "" });
    }
  }
}

/** Each page of a lesson names the one before it. */
function readLesson(item: FoundItem, { activity, backup, context }: ActivitySource): void {
  const pageAfter = new Map(activity.all("page").map((page) => [page.value("prevpageid"), page]));
  for (
    let id: string | undefined = "0", page = pageAfter.get(id);
    page !== undefined;
    page = pageAfter.get(id)
  ) {
    pageAfter.delete(id);
    id = page.attribute("id") ?? "";
    const html = heading(2, page.value("title")) + htmlIn(page, "contents");
    backup.addText(item, html, { context, area: "page_contents", itemId: id });
  }
  item.notes.push("The lesson becomes one page, without its branches, answers and grade.");
  if (activity.value("usepassword") === "1" || moodleTime(activity, "available") !== null) {
    item.isPublished = false;
    item.notes.push("Its password and opening date aren't imported, so it's a draft.");
  }
}

/** Students' entries are their work, so they stay behind. */
function readGlossary(item: FoundItem, { activity, backup, context }: ActivitySource): void {
  const entries = activity.all("entry").filter((each) => each.value("teacherentry") === "1");
  if (entries.length === 0)
    throw new Unconvertible(
      "The backup has no entries by instructors. Moodle only includes a glossary's entries with the enrolled users.",
    );
  for (const entry of entries) {
    const html = heading(2, entry.value("concept")) + htmlIn(entry, "definition");
    backup.addText(item, html, { context, area: "entry", itemId: entry.attribute("id") ?? "" });
  }
  item.notes.push("The glossary becomes a page, with the entries by instructors.");
}

function readFolder(item: FoundItem, source: ActivitySource): void {
  addFileLinks(item, source, "content");
  item.notes.push("The folder becomes a page that links to its files.");
}

function readResource(item: FoundItem, { backup, context }: ActivitySource): void {
  const all = backup.filesIn({ context, area: "content" });
  const main = all.find(({ isMain }) => isMain) ?? all[0];
  item.file = main === undefined ? null : backup.fileItem(main).file;
  if (main === undefined || item.file === null)
    throw new Unconvertible("Its file is empty, or missing from the backup.");
  const start = backup.files.get(main.storedAt)?.document?.toString("latin1", 0, 100) ?? "";
  if (/\.html?$/i.test(main.name) || /^\W{0,9}<(!doctype )?html/i.test(start)) {
    if (all.some(({ name }) => name.endsWith(".js"))) {
      item.isPublished = false;
      item.notes.push(
        "Its scripts don't run in a page, so it's a draft. If it's an interactive lesson, import it as a SCORM package.",
      );
    }
    // Lyceum only offers HTML files as downloads, and their images would be missing.
    const folder = main.path.slice(0, -main.name.length);
    const html = documentText(backup.files.get(main.storedAt)).replaceAll(
      /\b(src|href)=(["'])(?![a-z]+:|[#/])/gi,
      (start) => `${start}@@PLUGINFILE@@${folder}`,
    );
    Object.assign(item, { kind: "page", file: null });
    backup.addText(item, html, { context, area: "content" });
  } else if (all.length > 1)
    item.notes.push(`Only its main file is imported, not the other ${all.length - 1}.`);
}

function readAssignment(item: FoundItem, source: ActivitySource): void {
  const { activity, backup, context } = source;
  backup.addText(item, htmlIn(activity, "activity"), { context, area: "activityattachment" });
  addFileLinks(item, source, "introattachment");
  const plugins = new Map(
    activity
      .all("plugin_config")
      .filter((each) => each.value("subtype") === "assignsubmission")
      .map((each) => [`${each.value("plugin")}.${each.value("name")}`, each.value("value")]),
  );
  const acceptsText = plugins.get("onlinetext.enabled") === "1";
  const acceptsFiles = plugins.get("file.enabled") === "1";
  const types =
    plugins
      .get("file.filetypeslist")
      ?.toLowerCase()
      .match(/[^\s,;]+/g) ?? [];
  const areExtensions = types.every((type) => type.startsWith("."));
  item.settings = {
    pointsMax: pointsOf(item, activity),
    dueAt: moodleTime(activity, "duedate"),
    availableFrom: moodleTime(activity, "allowsubmissionsfromdate"),
    untilAt: moodleTime(activity, "cutoffdate"),
    acceptsText,
    filesMax:
      acceptsText && !acceptsFiles ? 0 : Math.min(Number(plugins.get("file.maxfilesubmissions")) || 1, 20),
    acceptedEndings: areExtensions ? types.map((type) => type.slice(1)) : [],
    isAnonymous: activity.value("blindmarking") === "1",
  };
  if (!areExtensions) item.notes.push(`Any file is accepted, not just ${types.join(", ")}.`);
  if (!acceptsText && !acceptsFiles)
    item.notes.push("It took no submissions. Here, students can upload files.");
  if (activity.value("teamsubmission") === "1")
    item.notes.push("It was group work. Choose a group set for it.");
}

/** Before Moodle 2.3. */
function readOldAssignment(item: FoundItem, { activity }: ActivitySource): void {
  item.settings = {
    pointsMax: pointsOf(item, activity),
    dueAt: moodleTime(activity, "timedue"),
    availableFrom: moodleTime(activity, "timeavailable"),
    acceptsText: activity.value("assignmenttype") === "online",
  };
}

/** A negative grade is the id of a scale. */
function pointsOf(item: FoundItem, activity: Xml): number {
  const grade = Number(activity.value("grade"));
  if (grade < 0) item.notes.push("It was graded on a scale. Here, it's worth 100 points.");
  return grade < 0 ? 100 : roundPoints(grade);
}

function readForum(item: FoundItem, { activity }: ActivitySource): void {
  if (activity.value("type") === "news")
    throw new Unconvertible("Every course in Lyceum already has announcements.");
  if (Number(activity.value("assessed")) > 0 || Number(activity.value("grade_forum")) > 0)
    item.notes.push("It was graded. In Lyceum, add an assignment to grade a discussion.");
}

function readToolLink(item: FoundItem, { activity }: ActivitySource): void {
  const type = activity.child("ltitype");
  setLink(item, activity.value("securetoolurl") ?? activity.value("toolurl") ?? type?.value("baseurl") ?? "");
  const lines = activity.value("instructorcustomparameters")?.matchAll(/^([^=\n]+)=(.*)$/gm) ?? [];
  item.settings.custom = Object.fromEntries(
    [...lines].map(([, name = "", value = ""]) => [name.trim(), value.trim()]),
  );
}

function readScorm(item: FoundItem, { activity, backup, context }: ActivitySource): void {
  const [packed] = backup.filesIn({ context, area: "package" });
  item.file = packed === undefined ? null : backup.fileItem(packed).file;
  if (item.file === null)
    throw new Unconvertible("The backup doesn't have its ZIP file. Import that on its own.");
  item.notes.push(
    "Its points don't count until you say so under Edit, because students can set their own score.",
  );
  // With the method 0, the grade is the number of parts that were completed.
  item.settings.pointsMax =
    activity.value("grademethod") === "0" ? 100 : roundPoints(Number(activity.value("maxgrade")));
}
