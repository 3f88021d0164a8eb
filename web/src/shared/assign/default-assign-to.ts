/** What a limited assistant creates is for their sections, because they can't assign it to everyone. */
import { useRead } from "../../client/data.ts";
import { type AssignTo, noDates } from "./assignees.ts";

/** Undefined for everyone but limited assistants. */
export function useOwnSections(courseId: string): AssignTo | undefined {
  const enabled = useRead("courses.getCourse", { courseId }).data?.isLimited === true;
  const sections = useRead("courses.listSections", { courseId }, { enabled }).data?.items ?? [];
  if (!enabled) return undefined;
  return {
    everyoneElse: false,
    assignees: sections.map(({ sectionId: id, name }) => ({ kind: "section", id, name, ...noDates })),
  };
}

/** `useOwnSections` in a form to spread into a command's input, for forms without an "Assign to" field. */
export function useDefaultAssignTo(courseId: string) {
  const own = useOwnSections(courseId);
  return own && { assignTo: { ...own, assignees: own.assignees.map(({ kind, id }) => ({ kind, id })) } };
}
