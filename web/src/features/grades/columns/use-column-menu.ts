/** The menu of a title in the gradebook. It only offers what this person may do. */
import { useRouter } from "@tanstack/react-router";
import { useCallback } from "react";
import { isOpen, useCourse } from "../../../shared/course/course-context.ts";
import { things } from "../../../shared/features.ts";
import type { IconName } from "../../../ui/icon.tsx";
import type { MenuAction } from "../../../ui/menu.tsx";
import { text } from "../../../ui/text.ts";
import type { Book, Column } from "../book.ts";
import type { Figure, Sorting } from "../figures.ts";

export type ColumnAction = "curve" | "release" | "zeros" | "edit";
export type MenuChoice =
  { readonly figure: Figure } | { readonly action: ColumnAction; readonly column: Column };

/** Returns a function that gives the menu's actions for a column or total (a `Figure`). Pass null for the column of names. */
export function useColumnMenu(
  book: Book,
  sortBy: (sorting: Sorting) => void,
  open: (choice: MenuChoice) => void,
) {
  const course = useCourse();
  const mayEdit = isOpen(course) && !course.isLimited;
  const mayManage = isOpen(course) && course.mayManage;
  const { history } = useRouter();
  return useCallback(
    (figure: Figure | null): MenuAction[] => {
      const actions: MenuAction[] = [];
      const add = (icon: IconName, label: string, run: () => void) =>
        actions.push({ id: label, icon, label, run });
      const by = figure === null ? "name" : "number";
      add("up", text(`grid.sort.${by}.up`), () => sortBy({ figure, isDescending: false }));
      add("down", text(`grid.sort.${by}.down`), () => sortBy({ figure, isDescending: true }));
      if (figure !== null) add("poll", text("gradeStats.open"), () => open({ figure }));
      const column = book.columns.find(({ columnId }) => columnId === figure?.id);
      if (column === undefined) return actions;

      const { work, posted, hidesNames } = column;
      const opens = (action: ColumnAction) => () => open({ action, column });
      const hasRelease = !posted || things.get(work?.kind ?? "")?.release !== undefined;
      if (work) add("task", text("cell.open"), () => history.push(work.gradingPath));
      if (mayManage && !hidesNames) add("grade", text("grid.curve"), opens("curve"));
      if (mayManage && hasRelease) add("eye", text("grid.release"), opens("release"));
      if (mayManage && !hidesNames && work) add("warn", text("grid.zeros"), opens("zeros"));
      if (mayEdit) add("edit", text("gradebook.changeColumn"), opens("edit"));
      return actions;
    },
    [book, mayEdit, mayManage, sortBy, open, history],
  );
}
