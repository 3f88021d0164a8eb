/** The menu of an activity or a class, for people who teach. */

import { useNavigate } from "@tanstack/react-router";
import { Menu, type MenuAction } from "../ui/menu.tsx";
import { text } from "../ui/text.ts";
import { useIsLimited, useIsOpen } from "./course/if-open.tsx";
import { things } from "./features.ts";
import "./messages.ts";

interface ActionsMenuProps {
  readonly kind: string;
  readonly id: string;
  readonly title: string;
  readonly actions: readonly MenuAction[];
  /** What is offered instead in an archived course. */
  readonly whenArchived?: readonly MenuAction[];
}

export function ActionsMenu({ kind, id, title, actions, whenArchived = [] }: ActionsMenuProps) {
  const navigate = useNavigate();
  const hasPermissions = !useIsLimited() && things.get(kind)?.beforeId !== undefined;
  const offered = useIsOpen() ? actions : whenArchived;
  if (!hasPermissions && offered.length === 0) return null;
  const permissions = {
    id: "access",
    label: text("access.link"),
    run: () => void navigate({ to: "/access", search: { kind, id } }),
  };
  return (
    <Menu
      label={text("actionsFor", { name: title })}
      actions={[
        ...offered.filter(({ isDangerous }) => !isDangerous),
        ...(hasPermissions ? [permissions] : []),
        ...offered.filter(({ isDangerous }) => isDangerous),
      ]}
    />
  );
}
