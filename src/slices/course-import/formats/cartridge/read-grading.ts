/** Reads Canvas's assignment groups, which are grade categories here, and its rubrics. */
import type { Xml } from "#engines/xml/xml.ts";
import { plainFromHtml } from "#slices/question-bank/formats/api.ts";
import { newItem } from "../found-course.ts";
import type { FoundItem } from "../found-item.ts";
import { roundPoints } from "../quiz-slots.ts";
import type { Cartridge } from "./cartridge.ts";

export function readAssignmentGroups({ course, optionalXml, keyOf }: Cartridge): void {
  const groups = optionalXml("course_settings/assignment_groups.xml")?.children("assignmentGroup") ?? [];
  // Canvas keeps the weights when they're turned off.
  const isWeighted =
    optionalXml("course_settings/course_settings.xml")?.value("group_weighting_scheme") === "percent";
  const weightOf = (group: Xml) => (isWeighted ? roundPoints(Number(group.value("group_weight"))) : 0);
  const sum = roundPoints(groups.reduce((all, group) => all + weightOf(group), 0));
  const positionOf = (group: Xml) => Number(group.value("position"));
  for (const group of groups.sort((one, other) => positionOf(one) - positionOf(other))) {
    const key = keyOf(group.attribute("identifier") ?? "");
    course.add(newItem(key, "grade_category", group.value("title") ?? ""), (category) => {
      const rules = new Map(group.all("rule").map((rule) => [rule.value("drop_type"), rule]));
      const dropLowest = Number(rules.get("drop_lowest")?.value("drop_count")) || 0;
      category.settings = { weight: weightOf(group), dropLowest };
      const notes = [
        rules.has("drop_highest") && "Its highest grades are no longer dropped.",
        rules.has("never_drop") &&
          dropLowest > 0 &&
          "Some of its work could never be dropped. Here, any grade can be.",
        sum > 100 &&
          weightOf(group) > 0 &&
          `The weights add up to ${sum}%. Here, they're scaled to 100%, so there is no extra credit.`,
      ];
      category.notes.push(...notes.filter((note) => note !== false));
    });
  }
}

/** Puts an assignment or a quiz in its group. */
export function readColumn(item: FoundItem, assignment: Xml, { keyOf }: Cartridge): void {
  const group = assignment.value("assignment_group_identifierref");
  const counts =
    assignment.value("omit_from_final_grade") !== "true" && assignment.value("grading_type") !== "not_graded";
  if (group !== undefined || !counts)
    item.column = { categoryKey: group === undefined ? null : keyOf(group), counts };
}

/** Each assignment gets its own copy of its rubric. The assignments slice fits it to its rules. */
export function readRubric(item: FoundItem, assignment: Xml, { unusedRubrics, rubrics }: Cartridge): void {
  const identifier = assignment.value("rubric_identifierref");
  if (identifier === undefined && assignment.value("rubric_external_identifier") === undefined) return;
  const rubric = rubrics.get(identifier);
  if (rubric === undefined) {
    item.notes.push("Its rubric isn't in the package.");
    return;
  }
  unusedRubrics.delete(rubric);
  const all = rubric.all("criterion");
  const criteria = all.filter((each) => each.value("ignore_for_scoring") !== "true");
  const textsOf = (each: Xml) => ({
    title: each.value("description") ?? "",
    description: plainFromHtml(each.value("long_description")),
  });
  item.settings.rubric = criteria.map((criterion) => ({
    ...textsOf(criterion),
    levels: criterion.all("rating").map((rating) => ({
      ...textsOf(rating),
      points: Number(rating.value("points")) || 0,
    })),
  }));
  const hasFreePoints =
    rubric.value("free_form_criterion_comments") === "true" ||
    criteria.some((each) => each.value("criterion_use_range") === "true");
  const notes = [
    criteria.length < all.length && "Criteria of its rubric that didn't count are left out.",
    hasFreePoints && "Graders could give any points in its rubric. Here, they choose a level.",
    assignment.value("rubric_use_for_grading") === "false" &&
      "Its rubric was only for feedback. Here, it decides the grade.",
    assignment.value("rubric_hide_points") === "true" && "Students can now see the points in its rubric.",
  ];
  item.notes.push(...notes.filter((note) => note !== false));
}
