/**
 * Text fields with a label, a hint and their own error message. In a form, they keep their text until it's sent; see
 * draft.tsx.
 */
import { useState } from "react";
import { FieldError } from "react-aria-components/FieldError";
import { Input } from "react-aria-components/Input";
import { Label } from "react-aria-components/Label";
import { Text } from "react-aria-components/Text";
import { TextArea } from "react-aria-components/TextArea";
import {
  type TextFieldProps as AriaProps,
  TextField as AriaTextField,
} from "react-aria-components/TextField";
import { Icon } from "../icon.tsx";
import { text } from "../text.ts";
import type { FieldName } from "./form-for.ts";
import { useKeptField } from "./kept-field.tsx";

export interface TextFieldProps extends Omit<AriaProps, "children" | "className"> {
  readonly name?: FieldName;
  readonly label: string;
  readonly hint?: string;
  readonly placeholder?: string;
  /** Makes the field this many lines high. */
  readonly rows?: number;
  /** For codes that people read letter by letter. */
  readonly isCode?: boolean;
  /** False for confirmations, such as typing a name before deleting something. Secrets are never kept. */
  readonly isKept?: boolean;
  /** Its name in the draft, for a row that can move. Default: the name, or else the label. */
  readonly keptAs?: string;
}

export function TextField(props: TextFieldProps) {
  const {
    label,
    hint,
    placeholder = "",
    rows,
    isCode,
    isKept = true,
    keptAs,
    defaultValue = "",
    ...rest
  } = props;
  const [own, setOwn] = useState(defaultValue);
  const value = rest.value ?? own;
  const { change, keeper } = useKeptField({
    field: keptAs ?? rest.name ?? label,
    value,
    onChange(next) {
      setOwn(next);
      rest.onChange?.(next);
    },
    isKept: isKept && !isSecret(props) && rest.isReadOnly !== true && rest.type !== "search",
  });
  // Search fields and read-only fields aren't marked as optional.
  const isOptional = rest.isRequired !== true && rest.isReadOnly !== true && rest.type !== "search";
  return (
    <AriaTextField {...rest} value={value} onChange={change} className="field">
      {keeper}
      <Label className="field-label">
        {label} {isOptional && <span className="field-optional">{text("optional")}</span>}
      </Label>
      {rows === undefined ? (
        <Input
          className="input"
          placeholder={placeholder}
          {...(isCode ? { "data-code": "" } : {})}
          {...(isKept ? {} : { "data-unkept": "" })}
        />
      ) : (
        <TextArea className="input" rows={rows} placeholder={placeholder} />
      )}
      {hint !== undefined && (
        <Text slot="description" className="field-hint">
          {hint}
        </Text>
      )}
      <FieldProblem />
    </AriaTextField>
  );
}

/** Passwords, even while they're visible, and sign-in codes. */
function isSecret({ type, autoComplete = "" }: TextFieldProps): boolean {
  return type === "password" || /password|one-time-code/.test(autoComplete);
}

export function FieldProblem() {
  return (
    <FieldError className="field-error">
      {({ validationErrors }) => (
        <>
          <Icon name="warn" />
          <span>{validationErrors.join(" ")}</span>
        </>
      )}
    </FieldError>
  );
}
