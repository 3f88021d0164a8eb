/** Reads the rubric of a Moodle assignment. The assignments slice fits it to its rules. */
import type { Xml } from "#engines/xml/xml.ts";
import { plainFromHtml } from "#slices/question-bank/formats/api.ts";
import type { FoundItem } from "../found-item.ts";

/** A longer text is a description. */
const levelTitleLengthMax = 60;
/** Moodle's status of a form that can be used for grading. */
const ready = "20";

/** `grading` is the activity's `grading.xml`. It also keeps forms that are no longer in use. */
export function readRubric(item: FoundItem, grading: Xml): void {
  const area = grading.child("area");
  const method = area?.value("activemethod");
  const form = area?.all("definition").find((each) => each.value("method") === method);
  if (form === undefined) return;
  if (method !== "rubric" || form.value("status") !== ready) {
    item.notes.push("Its marking guide or unfinished rubric isn't imported.");
    return;
  }
  const isOff = (option: string) =>
    new RegExp(`"${option}":\\s*(null|"?0)`).test(form.value("options") ?? "");
  // Without this option, the lowest levels give a grade of 0, whatever their points. Before Moodle 3.2, they always did.
  const countsFromZero = /"lockzeropoints":\s*"?1/.test(form.value("options") ?? "");
  const orderOf = (criterion: Xml) => Number(criterion.value("sortorder"));
  const scoreOf = (level: Xml) => Number(level.value("score")) || 0;
  item.settings.rubric = form
    .all("criterion")
    .sort((one, other) => orderOf(one) - orderOf(other))
    .map((criterion) => {
      const [title = "", ...description] = plainFromHtml(criterion.value("description")).split(/\r?\n/);
      const levels = criterion.all("level");
      const lowest = countsFromZero ? 0 : Math.min(...levels.map(scoreOf));
      return {
        title,
        description: description.join("\n"),
        levels: levels.map((level) => ({ ...levelTexts(level), points: scoreOf(level) - lowest })),
      };
    });
  if (isOff("alwaysshowdefinition")) {
    item.isPublished = false;
    item.notes.push(
      "Students only saw its rubric after grading. Here, they see it right away, so it's a draft.",
    );
  }
}

/** Moodle has one text for a level. Without a title, ours is named after its points. */
function levelTexts(level: Xml): { title: string; description: string } {
  const text = plainFromHtml(level.value("definition"));
  const [first = "", ...rest] = text.split(/\r?\n/);
  return first.length > levelTitleLengthMax
    ? { title: "", description: text }
    : { title: first, description: rest.join("\n") };
}
