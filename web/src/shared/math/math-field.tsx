/** A field for an expression or equation: plain typing, keys for the signs that phones hide, and a preview of what is read. */
import { useId, useRef } from "react";
import { flushSync } from "react-dom";
import { Button } from "../../ui/button.tsx";
import { useSettled } from "../../ui/settled.ts";
import { text } from "../../ui/text.ts";
import { Formula } from "../markdown/formula.tsx";
import { ReadAs } from "./read-as.tsx";
import { TypingHelp } from "./typing-help.tsx";
import { usePreview } from "./use-preview.ts";
import "./math.css";
import "./messages.ts";

/** What each key shows, and what it types before and after the selection. */
const keys = {
  plus: ["+", "+"],
  minus: ["−", "-"],
  times: ["×", "*"],
  divide: ["÷", "/"],
  power: ["xⁿ", "^"],
  root: ["√", "sqrt(", ")"],
  open: ["(", "("],
  close: [")", ")"],
  absolute: ["|x|", "abs(", ")"],
  equals: ["=", "="],
  less: ["<", "<"],
  greater: [">", ">"],
  atMost: ["≤", "≤"],
  atLeast: ["≥", "≥"],
  plusMinus: ["±", "±"],
  union: ["∪", "∪"],
  infinity: ["∞", "∞"],
  pi: ["π", "pi"],
} as const;

interface MathFieldProps {
  readonly label: string;
  readonly value: string;
  readonly onChange: (value: string) => void;
  readonly maxLength: number;
  /** The names that the server reads the answer with. */
  readonly variables?: readonly string[] | undefined;
  /** The language that the server gets with the answer. */
  readonly language: string | undefined;
  /** The id of the question. */
  readonly describedBy?: string;
  /** What else the answer needs. */
  readonly hint?: string | undefined;
}

export function MathField({
  label,
  value,
  onChange,
  maxLength,
  variables = [],
  language,
  describedBy = "",
  hint,
}: MathFieldProps) {
  const input = useRef<HTMLInputElement>(null);
  const inputId = useId();
  const previewId = useId();
  const typed = useSettled(value.trim());
  const previewOf = usePreview();
  const preview = typed === "" ? undefined : previewOf?.(typed, { variables, language });
  const unclear = preview?.unclear;
  const suggestions = preview?.suggestions.filter(({ source }) => source.length <= maxLength) ?? [];

  function insert(before: string, after = "") {
    const { selectionStart = null, selectionEnd = null } = input.current ?? {};
    const [from, to] = [selectionStart ?? value.length, selectionEnd ?? value.length];
    const start = value.slice(0, from) + before + (after === "" ? "" : value.slice(from, to));
    flushSync(() => onChange((start + after + value.slice(to)).slice(0, maxLength)));
    input.current?.focus();
    input.current?.setSelectionRange(start.length, start.length);
  }

  function accept(suggestion: string) {
    onChange(suggestion);
    input.current?.focus();
  }

  return (
    <div className="field math-field">
      <label className="field-label" htmlFor={inputId}>
        {label}
      </label>
      {/* Above the field, so that a phone's keyboard leaves room for the reading below it. */}
      <fieldset className="bare math-keys" dir="ltr" aria-label={text("math.keys")}>
        {(Object.keys(keys) as (keyof typeof keys)[]).map((name) => {
          const [shown, before, after] = keys[name];
          return (
            // A keyboard can type all of these. The field keeps the focus, so that a phone's keyboard stays open.
            <button
              key={name}
              type="button"
              tabIndex={-1}
              aria-label={`${shown} ${text(`math.key.${name}`)}`}
              onMouseDown={(event) => event.preventDefault()}
              onClick={() => insert(before, after)}
            >
              {shown}
            </button>
          );
        })}
      </fieldset>
      <input
        ref={input}
        id={inputId}
        className="input"
        dir="ltr"
        autoComplete="off"
        autoCapitalize="none"
        autoCorrect="off"
        spellCheck={false}
        aria-describedby={`${describedBy} ${previewId}`.trim()}
        maxLength={maxLength}
        value={value}
        onChange={({ target }) => onChange(target.value)}
      />
      <div id={previewId} aria-live="polite" className="field">
        {unclear && (
          <p className="field-error">
            {text(`math.unclear.${unclear.kind}`, { about: unclear.about || typed })}
          </p>
        )}
        {!unclear &&
          (preview?.tex ? <ReadAs tex={preview.tex} /> : <p className="field-hint">{text("math.hint")}</p>)}
        {suggestions.length > 0 && (
          <div className="math-suggestions">
            <span className={unclear ? "field-label" : "field-hint"}>
              {text(unclear ? "math.meant" : "math.orMeant")}
            </span>
            {suggestions.map(({ source, tex }) => (
              <Button key={source} {...(!unclear && { look: "quiet" })} onPress={() => accept(source)}>
                {/* Browsers leave MathML out of names. */}
                <span className="visually-hidden">{text("math.suggestion", { source })}</span>
                <span aria-hidden="true">
                  {tex === "" ? (
                    <code dir="ltr">{source}</code>
                  ) : (
                    <Formula tex={`\\displaystyle ${tex}`} isBlock={false} scrolls={false} />
                  )}
                </span>
              </Button>
            ))}
          </div>
        )}
        {unclear && <p className="field-hint">{text("math.ifUnclear")}</p>}
      </div>
      {hint !== undefined && <p className="field-hint">{hint}</p>}
      <TypingHelp />
    </div>
  );
}
