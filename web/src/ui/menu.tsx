import type { ReactNode } from "react";
import { Menu as AriaMenu, MenuItem, MenuTrigger } from "react-aria-components/Menu";
import { Popover } from "react-aria-components/Popover";
import { Button, IconButton, type Look } from "./button.tsx";
import { Icon, type IconName } from "./icon.tsx";

export interface MenuAction {
  readonly id: string;
  readonly label: string;
  readonly icon?: IconName;
  readonly isDangerous?: boolean;
  readonly run: () => void;
}

export interface MenuProps {
  readonly label: string;
  readonly actions: readonly MenuAction[];
  /** What the button shows instead of three dots. `label` must contain this text. */
  readonly button?: { readonly text: string; readonly icon: IconName; readonly look?: Look };
  /** A button of your own, from React Aria. */
  readonly trigger?: ReactNode;
}

export function Menu({ label, actions, button, trigger }: MenuProps) {
  return (
    <MenuTrigger>
      {trigger ??
        (button === undefined ? (
          <IconButton icon="more" label={label} />
        ) : (
          <Button look={button.look ?? "quiet"} icon={button.icon} aria-label={label}>
            {button.text}
          </Button>
        ))}
      <Popover className="popover" placement="bottom end">
        <AriaMenu className="options" items={actions}>
          {(action) => (
            <MenuItem
              className="option"
              textValue={action.label}
              onAction={action.run}
              {...(action.isDangerous ? { "data-danger": "" } : {})}
            >
              {action.icon && <Icon name={action.icon} />}
              {action.label}
            </MenuItem>
          )}
        </AriaMenu>
      </Popover>
    </MenuTrigger>
  );
}
