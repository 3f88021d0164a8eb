/**
 * The field for any text that is longer than a line and is shown with `Markdown`. People see it as readers will, and it
 * stores Markdown. Use it like `TextField`: it has the same drafts and errors. The editor loads when it's first shown.
 */
import {
  type ComponentType,
  type FormEvent,
  type Ref,
  useContext,
  useId,
  useImperativeHandle,
  useRef,
  useState,
} from "react";
import type { FieldName } from "../../ui/forms/form-for.ts";
import { useKeptField } from "../../ui/forms/kept-field.tsx";
import { FieldErrorsContext } from "../../ui/forms/plain-form.tsx";
import { Icon } from "../../ui/icon.tsx";
import { text } from "../../ui/text.ts";
import { loadOrElse } from "../late-pages.ts";
import { lazyPart } from "../lazy-part.ts";
import { SourceArea } from "./source-area.tsx";
import type { ImageStore, SurfaceHandle, SurfaceProps } from "./surface.ts";
import "./messages.ts";
import "./editor.css";

export interface RichTextFieldProps {
  readonly label: string;
  readonly name?: FieldName;
  readonly hint?: string;
  /** The ids of other elements that screen readers read with the field. */
  readonly describedBy?: string;
  /** Markdown. */
  readonly value?: string;
  readonly defaultValue?: string;
  readonly onChange?: (value: string) => void;
  /** Called when people edit the text, but not when a draft is restored. */
  readonly onInput?: () => void;
  /** The least height, in lines. With 1, it's compact. */
  readonly rows?: number;
  /** Hides the toolbar until people are in the field. */
  readonly isCompact?: boolean;
  /** In characters of Markdown. Longer text isn't cut off, but its form can't be sent. */
  readonly maxLength?: number;
  readonly isRequired?: boolean;
  /** False in a form that doesn't mark its other optional fields either. */
  readonly marksOptional?: boolean;
  readonly isReadOnly?: boolean;
  readonly autoFocus?: boolean;
  /** An error that doesn't come from the `Form` around the field. */
  readonly error?: string | undefined;
  /** Without it, the field has no images. */
  readonly images?: ImageStore;
  readonly ref?: Ref<SurfaceHandle>;
}

const VisualEditor = lazyPart<SurfaceProps>(
  // People can still write if they're offline, if their node is down, or if the page has been open since before an upgrade.
  () =>
    loadOrElse<ComponentType<SurfaceProps>>(
      async () => (await import("./visual-editor.tsx")).VisualEditor,
      SourceArea,
    ),
  <div className="editor-loading skeleton" />,
);

/** People who switch to Markdown get it in every field, until they switch back. */
const markdownKey = "lyceum-writes-markdown";

export function RichTextField(props: RichTextFieldProps) {
  const { label, name, hint, rows = 4, maxLength = Infinity, isRequired = false, isReadOnly = false } = props;
  const id = useId();
  const surface = useRef<SurfaceHandle>(null);
  useImperativeHandle(props.ref, () => ({
    focus: () => surface.current?.focus(),
    selection: () => surface.current?.selection() ?? [value, "", ""],
  }));

  const [own, setOwn] = useState(props.defaultValue ?? "");
  const value = props.value ?? own;
  const { change, keeper } = useKeptField({
    field: name ?? label,
    value,
    onChange(next) {
      setOwn(next);
      props.onChange?.(next);
    },
    isKept: !isReadOnly,
  });

  const [isMarkdown, setMarkdown] = useState(prefersMarkdown);
  const [hasSwitched, setSwitched] = useState(false);
  function switchSurface() {
    rememberMarkdown(!isMarkdown);
    setMarkdown(!isMarkdown);
    setSwitched(true);
  }

  const fromServer = useContext(FieldErrorsContext);
  const [editedSince, setEditedSince] = useState<unknown>(null);
  const [wasRefused, setRefused] = useState(false);
  const [wasFocused, setFocused] = useState(false);
  const tooLong = value.length > maxLength ? text("editor.tooLong", { count: value.length - maxLength }) : "";
  const missing = isRequired && !isReadOnly && value.trim() === "" ? text("editor.missing") : "";
  const refusal = name === undefined || editedSince === fromServer ? undefined : fromServer[name];
  const error = tooLong || (wasRefused && missing) || props.error || refusal;

  function showProblem(event: FormEvent<HTMLInputElement>) {
    event.preventDefault();
    setRefused(true);
    const first = event.currentTarget.form?.querySelector(":is(input, textarea, select):invalid");
    if (first === event.currentTarget) surface.current?.focus();
  }

  const Surface = isMarkdown ? SourceArea : VisualEditor;
  const isOptional = !isRequired && !isReadOnly && props.marksOptional !== false;
  return (
    <div className="field">
      {keeper}
      <span id={`${id}-label`} className="field-label" onPointerUp={() => surface.current?.focus()}>
        {label} {isOptional && <span className="field-optional">{text("optional")}</span>}
      </span>
      <div
        className="editor"
        style={{ ["--rows" as string]: rows }}
        data-invalid={error ? "" : undefined}
        data-compact={rows === 1 || props.isCompact ? (wasFocused ? "used" : "unused") : undefined}
        onFocusCapture={() => setFocused(true)}
      >
        <Surface
          ref={surface}
          value={value}
          onChange={(next) => {
            change(next);
            setEditedSince(fromServer);
            setRefused(false);
            props.onInput?.();
          }}
          aria={{
            "aria-labelledby": `${id}-label`,
            "aria-describedby": `${props.describedBy ?? ""} ${id}-hint ${id}-error`.trim(),
            "aria-required": String(isRequired),
            ...(error ? { "aria-invalid": "true" } : {}),
          }}
          isReadOnly={isReadOnly}
          autoFocus={props.autoFocus === true || hasSwitched}
          images={props.images}
          onSwitch={switchSurface}
        />
      </div>
      {name !== undefined && <input type="hidden" name={name} value={value} />}
      {/* Browsers don't validate inputs of the type "hidden". */}
      <input hidden ref={(input) => input?.setCustomValidity(tooLong || missing)} onInvalid={showProblem} />
      {hint !== undefined && (
        <span id={`${id}-hint`} className="field-hint">
          {hint}
        </span>
      )}
      {error && (
        <span id={`${id}-error`} className="field-error">
          <Icon name="warn" />
          <span>{error}</span>
        </span>
      )}
    </div>
  );
}

function prefersMarkdown(): boolean {
  try {
    return localStorage.getItem(markdownKey) !== null;
  } catch {
    return false;
  }
}

function rememberMarkdown(isPreferred: boolean): void {
  try {
    if (isPreferred) localStorage.setItem(markdownKey, "");
    else localStorage.removeItem(markdownKey);
  } catch {
    // Browsers can block storage. Then the choice only applies to this field.
  }
}
