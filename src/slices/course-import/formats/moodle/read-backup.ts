/** Reads a backup of Moodle 2.0 or later. Its sections become modules. People and their work are never read. */

import { Unconvertible } from "#engines/xml/unconvertible.ts";
import type { Xml } from "#engines/xml/xml.ts";
import { plainFromHtml } from "#slices/question-bank/formats/api.ts";
import type { CourseFormat } from "../../schema.ts";
import type { PackedFile } from "../archive.ts";
import { type FoundCourse, markRestricted, newItem } from "../found-course.ts";
import type { FoundItem } from "../found-item.ts";
import { type Backup, htmlIn, openBackup } from "./backup.ts";
import { activityReaders } from "./read-activity.ts";
import { type GradedActivity, readGradebook } from "./read-gradebook.ts";
import { type QuestionBank, readQuestions } from "./read-questions.ts";
import { readRubric } from "./read-rubric.ts";

/** A longer summary, or one with images, becomes the module's first page. */
const summaryLengthMax = 400;

/** A section that has become a module. */
interface Place {
  readonly module: FoundItem;
  /** In their order. */
  readonly activities: readonly Xml[];
  /** Restrictions also lock the files in it. Hiding doesn't: instructors keep files there to link to them. */
  readonly isRestricted: boolean;
}

export function readBackup(course: FoundCourse, files: ReadonlyMap<string, PackedFile>): CourseFormat {
  const backup = openBackup(course, files);
  const bank = readQuestions(backup);
  const contents = backup.information?.child("contents");
  const activities = Map.groupBy(contents?.child("activities")?.children() ?? [], (each) =>
    each.value("sectionid"),
  );
  const unread = new Set(contents?.child("sections")?.children());
  // Since Moodle 4.5, a subsection is listed twice: as an activity in its place, and after all the sections.
  const subsections = new Map([...unread].map((each) => [each.value("parentcmid"), each]));

  function readWithSubsections(listed: Xml | undefined, parent: Place | null): void {
    if (listed === undefined || !unread.delete(listed)) return;
    const id = listed.value("sectionid");
    const own = activities.get(id) ?? [];
    activities.delete(id);
    const place = readSection(backup, listed, own, parent);
    for (const activity of place?.activities ?? [])
      if (activity.value("modulename") !== "subsection") readActivity(backup, bank, activity, place);
      else readWithSubsections(subsections.get(activity.value("moduleid") ?? ""), place);
  }

  for (const listed of unread) if (!listed.value("parentcmid")) readWithSubsections(listed, null);
  for (const listed of unread) readWithSubsections(listed, null);
  // A backup of a single activity has no sections.
  for (const listed of [...activities.values()].flat()) readActivity(backup, bank, listed, null);
  const settings = backup.information?.all("setting") ?? [];
  if (settings.some((each) => each.value("name") === "users" && each.value("value") === "1"))
    course.ignored.add("people, and their work, posts and grades");
  readGradebook(backup, gradedActivities(backup, contents?.child("activities")?.children() ?? []));
  if ([...files.keys()].some((path) => path.startsWith("course/blocks/"))) course.ignored.add("blocks");
  return "moodle";
}

/** The activities that get a column in our gradebook. */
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

/** Null if it's empty. */
function readSection(
  backup: Backup,
  listed: Xml,
  activities: readonly Xml[],
  parent: Place | null,
): Place | null {
  const { course, keyOf } = backup;
  const id = listed.value("sectionid") ?? "";
  const section = backup.xmlAt(`${listed.value("directory")}/section.xml`);
  const number = section.value("number");
  const notes: string[] = [];
  const name =
    plainFromHtml(section.value("name"), (note) => notes.push(note)) ||
    (number === "0" ? "General" : `Section ${number}`);
  const title = parent === null ? name : `${parent.module.title}: ${name}`;
  if (activities.length === 0 && section.value("summary") === undefined) return null;
  const module = course.add(newItem(keyOf("section", id), "module", title), (item) => {
    const summary = { ...newItem(keyOf("summary", id), "page", `About ${title}`), moduleKey: item.key };
    backup.addText(summary, htmlIn(section, "summary"), { area: "section", itemId: id });
    if (summary.text.length > summaryLengthMax || /[[#*|]/.test(summary.text)) course.add(summary);
    else Object.assign(item, { text: summary.text, notes: summary.notes });
  });
  module.notes.push(...notes);
  // Until Moodle 2.6, a section with a grouping was only for its members.
  const isRestricted =
    hasRules(section) || Number(section.value("groupingid")) > 0 || parent?.isRestricted === true;
  if (isRestricted) markRestricted(module);
  if (section.value("visible") === "0" || parent?.module.isPublished === false) module.isPublished = false;
  const sequence = section.value("sequence")?.split(",") ?? [];
  const placeOf = (activity: Xml) => sequence.indexOf(activity.value("moduleid") ?? "");
  return {
    module,
    isRestricted,
    activities: activities.toSorted((one, other) => placeOf(one) - placeOf(other)),
  };
}

function readActivity(backup: Backup, bank: QuestionBank, listed: Xml, place: Place | null): void {
  const type = listed.value("modulename") ?? "";
  const directory = listed.value("directory");
  // A subsection is also listed as a section, and the questions of a bank are read already.
  if (type === "subsection" || type === "qbank") return;
  const reader = activityReaders.get(type);
  const key = backup.keyOf("activity", listed.value("moduleid") ?? "");
  const moduleKey = place?.module.key ?? null;
  const found = { ...newItem(key, reader?.kind ?? "other", ""), moduleKey };
  const item = backup.course.add(found, () => {
    found.title = plainFromHtml(listed.value("title"), (note) => found.notes.push(note));
    if (reader === undefined) throw new Unconvertible(`Lyceum has nothing like Moodle's activity "${type}".`);
    const root = backup.xmlAt(`${directory}/${type}.xml`);
    const activity = root.child(type);
    if (activity === undefined) throw new Unconvertible("Its file has no activity.");
    const context = root.attribute("contextid") ?? "";
    const settings = backup.xmlAt(`${directory}/module.xml`);
    if (hasRules(settings)) markRestricted(found);
    if (settings.value("visible") === "0") found.isPublished = false;
    if (!found.isPublished || place?.isRestricted)
      for (const file of backup.filesIn({ context }))
        backup.course.lockedFiles.add(backup.fileItem(file).key);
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

/** The access restrictions of a section or an activity. They're JSON since Moodle 2.7, and were fields and rows before. */
function hasRules(settings: Xml): boolean {
  return (
    ["availability", "availabilityjson"].some((name) => /"type"/.test(settings.value(name) ?? "")) ||
    ["availablefrom", "availableuntil", "groupmembersonly"].some(
      (name) => Number(settings.value(name)) > 0,
    ) ||
    settings.all("availability", "availability_field").some((row) => row.attribute("id") !== undefined)
  );
}
