/** Selects and checkboxes. In a form, they keep their value until it's sent; see draft.tsx. */
import { type ReactNode, useState } from "react";
import { Button } from "react-aria-components/Button";
import { Checkbox as AriaCheckbox } from "react-aria-components/Checkbox";
import { Label } from "react-aria-components/Label";
import { ListBox, ListBoxItem } from "react-aria-components/ListBox";
import { Popover } from "react-aria-components/Popover";
import { Select as AriaSelect, SelectValue } from "react-aria-components/Select";
import { Icon } from "../icon.tsx";
import { FieldProblem } from "./fields.tsx";
import { useKeptField } from "./kept-field.tsx";

export interface SelectProps<Value extends string> {
  readonly label: string;
  readonly name?: string;
  readonly options: readonly { readonly value: Value; readonly label: string }[];
  readonly value: Value;
  readonly onChange: (value: Value) => void;
}

export function Select<Value extends string>({ label, name, options, value, onChange }: SelectProps<Value>) {
  const { change: choose, keeper } = useKeptField({
    field: name ?? label,
    value,
    onChange,
    takes: (kept) => options.some((option) => option.value === kept),
  });
  return (
    <AriaSelect
      className="field"
      {...(name === undefined ? {} : { name })}
      value={value}
      onChange={(key) => {
        const chosen = options.find((option) => option.value === key);
        if (chosen) choose(chosen.value);
      }}
    >
      {keeper}
      <Label className="field-label">{label}</Label>
      <Button className="input select-button">
        <SelectValue />
        <Icon name="down" />
      </Button>
      <FieldProblem />
      <Popover className="popover">
        <ListBox className="options" items={options.map((option) => ({ ...option, id: option.value }))}>
          {(option) => (
            <ListBoxItem className="option" id={option.id} textValue={option.label}>
              {option.label}
            </ListBoxItem>
          )}
        </ListBox>
      </Popover>
    </AriaSelect>
  );
}

export interface CheckboxProps {
  readonly children: ReactNode;
  readonly name?: string;
  readonly isSelected?: boolean;
  readonly defaultSelected?: boolean;
  readonly onChange?: (selected: boolean) => void;
  /** False for confirmations. */
  readonly isKept?: boolean;
}

export function Checkbox({
  children,
  isKept = true,
  defaultSelected = false,
  isSelected,
  onChange,
  ...rest
}: CheckboxProps) {
  const [own, setOwn] = useState(defaultSelected);
  const value = isSelected ?? own;
  const { change, keeper } = useKeptField({
    field: rest.name ?? (typeof children === "string" ? children : ""),
    value,
    onChange(next) {
      setOwn(next);
      onChange?.(next);
    },
    isKept: isKept && (rest.name !== undefined || typeof children === "string"),
  });
  return (
    <AriaCheckbox {...rest} isSelected={value} onChange={change} value="yes" className="choice">
      {keeper}
      <span className="choice-mark">
        <Icon name="check" />
      </span>
      <span>{children}</span>
    </AriaCheckbox>
  );
}
