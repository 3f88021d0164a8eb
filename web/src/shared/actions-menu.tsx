/** The menu of an assignment, quiz, game or class, for people who teach. */
import { useNavigate } from "@tanstack/react-router";
import { Menu, type MenuAction } from "../ui/menu.tsx";
import { text } from "../ui/text.ts";
import { useIsLimited, useIsOpen } from "./course/if-open.tsx";
import "./messages.ts";

interface ActionsMenuProps {
  readonly kind: string;
  readonly id: string;
  readonly title: string;
  /** Left out in an archived course. */
  readonly actions: readonly MenuAction[];
}

export function ActionsMenu({ kind, id, title, actions }: ActionsMenuProps) {
  const navigate = useNavigate();
  const isLimited = useIsLimited();
  const offered = useIsOpen() ? actions : [];
  if (isLimited && offered.length === 0) return null;
  return (
    <Menu
      label={text("actionsFor", { name: title })}
      actions={[
        ...offered.filter(({ isDangerous }) => !isDangerous),
        {
          id: "access",
          label: text("access.link"),
          run: () => void navigate({ to: "/access", search: { kind, id } }),
        },
        ...offered.filter(({ isDangerous }) => isDangerous),
      ].filter((action) => !isLimited || action.id !== "access")}
    />
  );
}
