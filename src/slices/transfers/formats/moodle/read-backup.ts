/** Reads a backup of Moodle 2.0 or later. Its sections become modules. People and their work are never read. */
import { DomUtils, parseDocument } from "htmlparser2";
import { Unconvertible, type Xml } from "#slices/items/formats/api.ts";
import type { CourseFormat } from "../../schema.ts";
import type { PackedFile } from "../archive.ts";
import { type FoundCourse, newItem } from "../found-course.ts";
import type { FoundItem } from "../found-item.ts";
import { type Backup, htmlIn, openBackup } from "./backup.ts";
import { activityReaders } from "./read-activity.ts";
import { type GradedActivity, readGradebook } from "./read-gradebook.ts";
import { type QuestionBank, readQuestions } from "./read-questions.ts";
import { readRubric } from "./read-rubric.ts";

/** A longer summary, or one with images, becomes the module's first page. */
const summaryLengthMax = 400;

export function readBackup(course: FoundCourse, files: ReadonlyMap<string, PackedFile>): CourseFormat {
  const backup = openBackup(course, files);
  const bank = readQuestions(backup);
  const contents = backup.information?.child("contents");
  const activities = Map.groupBy(contents?.child("activities")?.children() ?? [], (each) =>
    each.value("sectionid"),
  );
  for (const listed of contents?.child("sections")?.children() ?? []) {
    const id = listed.value("sectionid");
    readSection(backup, bank, listed, activities.get(id) ?? []);
    activities.delete(id);
  }
  // A backup of a single activity has no sections.
  for (const listed of [...activities.values()].flat()) readActivity(backup, bank, listed, null);
  const settings = backup.information?.all("setting") ?? [];
  if (settings.some((each) => each.value("name") === "users" && each.value("value") === "1"))
    course.ignored.add("people, and their work, posts and grades");
  readGradebook(backup, gradedActivities(backup, contents?.child("activities")?.children() ?? []));
  if ([...files.keys()].some((path) => path.startsWith("course/blocks/"))) course.ignored.add("blocks");
  return "moodle";
}

/** Those that get a column in our gradebook. */
function gradedActivities(backup: Backup, activities: readonly Xml[]): GradedActivity[] {
  return activities.flatMap((listed) => {
    const item = backup.course.get(backup.keyOf("activity", listed.value("moduleid") ?? ""));
    if (item === undefined || item.isRefused || !["assignment", "quiz", "scorm_package"].includes(item.kind))
      return [];
    const [grade] = backup.optionalXml(`${listed.value("directory")}/grades.xml`)?.all("grade_item") ?? [];
    // The types 1 and 2 are points and scales. The others have no grade.
    return grade !== undefined && /^[12]$/.test(grade.value("gradetype") ?? "") ? { item, grade } : [];
  });
}

function readSection(backup: Backup, bank: QuestionBank, listed: Xml, activities: readonly Xml[]): void {
  const { course, keyOf } = backup;
  const id = listed.value("sectionid") ?? "";
  const section = backup.xmlAt(`${listed.value("directory")}/section.xml`);
  const number = section.value("number");
  const title = plainName(section.value("name")) || (number === "0" ? "General" : `Section ${number}`);
  if (activities.length === 0 && section.value("summary") === undefined) return;
  const module = course.add(newItem(keyOf("section", id), "module", title), (item) => {
    const summary = { ...newItem(keyOf("summary", id), "page", `About ${title}`), moduleKey: item.key };
    backup.addText(summary, htmlIn(section, "summary"), { area: "section", itemId: id });
    if (summary.text.length > summaryLengthMax || /[[#*|]/.test(summary.text)) course.add(summary);
    else Object.assign(item, { text: summary.text, notes: summary.notes });
  });
  readVisibility(module, section, "availabilityjson");
  const sequence = section.value("sequence")?.split(",") ?? [];
  const placeOf = (activity: Xml) => sequence.indexOf(activity.value("moduleid") ?? "");
  for (const activity of activities.toSorted((one, other) => placeOf(one) - placeOf(other)))
    readActivity(backup, bank, activity, module.key);
}

function readActivity(backup: Backup, bank: QuestionBank, listed: Xml, moduleKey: string | null): void {
  const type = listed.value("modulename") ?? "";
  const directory = listed.value("directory");
  // A subsection is also listed as a section, and the questions of a bank are read already.
  if (type === "subsection" || type === "qbank") return;
  const reader = activityReaders.get(type);
  const key = backup.keyOf("activity", listed.value("moduleid") ?? "");
  const found = { ...newItem(key, reader?.kind ?? "other", plainName(listed.value("title"))), moduleKey };
  const item = backup.course.add(found, () => {
    if (reader === undefined) throw new Unconvertible(`Lyceum has nothing like Moodle's activity "${type}".`);
    const root = backup.xmlAt(`${directory}/${type}.xml`);
    const activity = root.child(type);
    if (activity === undefined) throw new Unconvertible("Its file has no activity.");
    const context = root.attribute("contextid") ?? "";
    readVisibility(found, backup.xmlAt(`${directory}/module.xml`), "availability");
    // Moodle hides the description of a page unless it's told to show it, and many only repeat the title.
    if (type !== "page" || /"printintro";(i:1|s:1:"1")/.test(activity.value("displayoptions") ?? ""))
      backup.addText(found, htmlIn(activity, "intro"), { context, area: "intro" });
    reader.read(found, { activity, context, backup, bank });
    const grading = found.kind === "assignment" ? backup.optionalXml(`${directory}/grading.xml`) : undefined;
    if (grading !== undefined) readRubric(found, grading);
  });
  // Labels are often only a line or a space between other things.
  if (type === "label" && !/[\p{L}\p{N}]/u.test(item.text) && !item.isRefused) backup.course.discard(key);
}

function readVisibility(item: FoundItem, settings: Xml, rulesField: string): void {
  const hasRules = /"type"/.test(settings.value(rulesField) ?? "");
  if (hasRules) item.notes.push("Its access restrictions aren't imported, so it's a draft.");
  if (hasRules || settings.value("visible") === "0") item.isPublished = false;
}

/** Names can have HTML, such as `&amp;` or spans for each language. */
const plainName = (name = "") => DomUtils.textContent(parseDocument(name)).trim();
