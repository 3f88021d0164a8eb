/** A dropdown whose options can have formulas, code and images, which the browser's own can't show. */
import { Button } from "react-aria-components/Button";
import { ListBox, ListBoxItem } from "react-aria-components/ListBox";
import { Popover } from "react-aria-components/Popover";
import { Select, SelectValue } from "react-aria-components/Select";
import { Icon } from "../../../ui/icon.tsx";
import { text } from "../../../ui/text.ts";
import type { ShownItem } from "../item-types.ts";
import { type ControlProps, LabelText, partOf } from "./control.tsx";

interface OptionSelectProps {
  readonly of: ControlProps;
  readonly partId: string;
  readonly options: ShownItem["options"];
  readonly "aria-label"?: string;
  readonly "aria-labelledby"?: string;
}

/** No option can have this id. */
const none = "(none)";

export function OptionSelect({ of, partId, options, ...label }: OptionSelectProps) {
  const { value, onChange } = partOf(of, partId);
  const chosen = options.find(({ id }) => id === value);
  const nothing = <em className="soft">{text("input.none")}</em>;
  if (onChange === null)
    return (
      <span className="answer-given">
        {chosen ? <LabelText source={chosen.text} imageUrl={of.imageUrl} /> : nothing}
      </span>
    );
  return (
    <Select
      {...label}
      placeholder={text("input.choose")}
      value={chosen?.id ?? null}
      onChange={(key) => onChange(key === none || key === null ? "" : String(key))}
    >
      <Button className="input select-button">
        <SelectValue />
        <Icon name="down" />
      </Button>
      <Popover className="popover answer">
        <ListBox className="options">
          {options.map((option) => (
            <ListBoxItem key={option.id} className="option" id={option.id} textValue={option.text}>
              <LabelText source={option.text} imageUrl={of.imageUrl} />
            </ListBoxItem>
          ))}
          {chosen && (
            <ListBoxItem className="option" id={none} textValue={text("input.none")}>
              {nothing}
            </ListBoxItem>
          )}
        </ListBox>
      </Popover>
    </Select>
  );
}
