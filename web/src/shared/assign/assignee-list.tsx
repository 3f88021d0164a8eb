/** The sections and students of an activity, with their dates. */
import type { Course } from "../../client/contract.ts";
import { useRead } from "../../client/data.ts";
import { listText } from "../../ui/list-text.ts";
import { text } from "../../ui/text.ts";
import { dateTimeIn } from "../dates/course-dates.ts";
import { type Assignee, isEveryone } from "./assignees.ts";
import "./messages.ts";

export function AssigneeList({
  course: { courseId, timeZone },
  activityId,
}: {
  readonly course: Course;
  readonly activityId: string;
}) {
  const saved = useRead("courses.getAssignTo", { courseId, activityId }).data;
  if (saved === undefined || isEveryone(saved)) return null;
  const datesText = (each: Assignee) =>
    (["opensAt", "dueAt", "closesAt"] as const)
      .map((name) =>
        each[name] === null ? "" : ` · ${text(`assign.${name}`)} ${dateTimeIn(each[name], timeZone)}`,
      )
      .join("");
  const namesByDates = new Map<string, string[]>();
  const add = (dates: string, name: string) =>
    namesByDates.set(dates, [...(namesByDates.get(dates) ?? []), name]);
  for (const each of saved.assignees) add(datesText(each), each.name ?? text("assign.deleted"));
  if (saved.everyoneElse) add("", text("assign.everyoneElse"));
  return (
    <dl className="assigned-to">
      <dt>{text("assign.assignedTo")}</dt>
      {namesByDates.size === 0 && <dd>{text("assign.noOne")}</dd>}
      {[...namesByDates].map(([dates, names]) => (
        <dd key={dates}>
          {listText(names)}
          <span className="soft">{dates}</span>
        </dd>
      ))}
    </dl>
  );
}
