/** Each topic and term has a menu. While its name has the focus, letters do the same, and arrows go to the next. */
import type { KeyboardEvent } from "react";
import { isOpen, useCourse } from "../../../shared/course/course-context.ts";
import { IfOpen } from "../../../shared/course/if-open.tsx";
import { Menu, type MenuAction } from "../../../ui/menu.tsx";
import { text } from "../../../ui/text.ts";

export interface RowAction extends MenuAction {
  /** The letter that runs it. */
  readonly id: string;
  /** Whether the row goes away, so that the focus has to move on. */
  readonly removesRow?: boolean;
}

interface RowProps {
  readonly title: string;
  /** A click on the name runs the first. */
  readonly actions: readonly RowAction[];
}

export function RowName({ title, actions }: RowProps) {
  const course = useCourse();
  function onKeyDown(event: KeyboardEvent<HTMLElement>) {
    if (event.ctrlKey || event.metaKey || event.altKey) return;
    const names = [...document.querySelectorAll<HTMLElement>(".guide-name:not(details:not([open]) *)")];
    const at = names.indexOf(event.currentTarget);
    const step = Number(event.key === "ArrowDown") - Number(event.key === "ArrowUp");
    // A key that is held down must not drop a whole chapter.
    const action = actions.find(({ id }) => id === event.key.toUpperCase() && !event.repeat);
    if (step === 0 && action === undefined) return;
    event.preventDefault();
    const row = event.currentTarget.closest("li, section");
    const neighbor = names.slice(at).find((name) => !row?.contains(name)) ?? names[at - 1];
    (action?.removesRow ? neighbor : names[at + step])?.focus();
    action?.run();
  }
  if (!isOpen(course)) return <bdi>{title}</bdi>;
  return (
    <button
      type="button"
      className="guide-name"
      aria-keyshortcuts={actions.map(({ id }) => id).join(" ")}
      onClick={actions[0]?.run}
      onKeyDown={onKeyDown}
    >
      <bdi>{title}</bdi>
    </button>
  );
}

export function RowMenu({ title, actions }: RowProps) {
  return (
    <IfOpen>
      <Menu label={text("skills.actions", { title })} actions={actions} />
    </IfOpen>
  );
}
