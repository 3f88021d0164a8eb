/** How the short form for new work creates assignments: for files or text, and for code. */
import type { CommandInput } from "../../../client/contract.ts";
import { runCommand } from "../../../client/data.ts";
import { places } from "../../../shared/links/place-link.tsx";
import type { FirstValues, NewKind } from "../../../shared/work/new-kind.ts";
import { limitOf } from "../../../ui/forms/form-for.ts";
import { text } from "../../../ui/text.ts";
import "../staff-messages.ts";

type Settings = Partial<CommandInput<"assignments.createAssignment">>;

/** `section` is where its page opens. */
function creating(settings: Settings, section: string) {
  return async (
    { courseId, title, date: dueAt, points: pointsMax, categoryId, assigned }: FirstValues,
    key: string,
  ) => {
    const input = { ...settings, courseId, title, dueAt, pointsMax, categoryId, ...assigned };
    const { assignmentId } = await runCommand("assignments.createAssignment", input, key);
    return { activityId: assignmentId, path: `${places.assignment(courseId, assignmentId)}/${section}` };
  };
}

export const newAssignment: NewKind = {
  choice: () => ({ question: text("assignments.new.question"), answer: text("assignments.new.files") }),
  date: "due",
  points: 100,
  hint: () => text("assignments.new.filesHint"),
  create: creating({ acceptsText: true, filesMax: 5 }, "settings"),
};

export const newProgrammingAssignment: NewKind = {
  choice: () => ({ answer: text("assignments.new.code") }),
  date: "due",
  points: 100,
  hint: () => text("assignments.new.codeHint"),
  create: creating(
    { acceptsText: false, filesMax: limitOf("assignments.createAssignment", "filesMax") },
    "tests",
  ),
};
