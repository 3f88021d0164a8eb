/** A field for an expression or equation: plain typing, keys for the signs that phones hide, and a preview of what is read. */
import { useQuery } from "@tanstack/react-query";
import { useId, useRef } from "react";
import { flushSync } from "react-dom";
import { useSettled } from "../../ui/settled.ts";
import { text } from "../../ui/text.ts";
import { Formula } from "../markdown/formula.tsx";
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
  equals: ["=", "="],
  less: ["<", "<"],
  greater: [">", ">"],
  pi: ["π", "pi"],
} as const;

interface MathFieldProps {
  readonly label: string;
  readonly value: string;
  readonly onChange: (value: string) => void;
  readonly maxLength: number;
  /** The id of the question. */
  readonly describedBy?: string;
  /** What else the answer needs. */
  readonly hint?: string | undefined;
  /** True if words are a fine answer too. Then there is no complaint, and no preview of them. */
  readonly takesWords?: boolean;
}

export function MathField({
  label,
  value,
  onChange,
  maxLength,
  describedBy = "",
  hint,
  takesWords = false,
}: MathFieldProps) {
  const input = useRef<HTMLInputElement>(null);
  const previewId = useId();
  const settled = useSettled(value.trim());
  const typed = takesWords && !/[\d^/()=+*]/.test(settled) ? "" : settled;
  const { data: tex } = useQuery({
    queryKey: ["typed math", typed],
    enabled: typed !== "",
    staleTime: Number.POSITIVE_INFINITY,
    placeholderData: (earlier) => earlier,
    queryFn: async () => (await import("./as-tex.ts")).asTex(typed),
  });

  function insert(before: string, after = "") {
    const { selectionStart = null, selectionEnd = null } = input.current ?? {};
    const [from, to] = [selectionStart ?? value.length, selectionEnd ?? value.length];
    const start = value.slice(0, from) + before + (after === "" ? "" : value.slice(from, to));
    flushSync(() => onChange((start + after + value.slice(to)).slice(0, maxLength)));
    input.current?.focus();
    input.current?.setSelectionRange(start.length, start.length);
  }

  const isUnreadable = typed !== "" && tex === null && !takesWords;
  return (
    <div className="field math-field">
      <label className="field">
        <span className="field-label">{label}</span>
        <input
          ref={input}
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
      </label>
      <fieldset className="bare math-keys" dir="ltr" aria-label={text("math.keys")}>
        {(Object.keys(keys) as (keyof typeof keys)[]).map((name) => {
          const [shown, before, after] = keys[name];
          return (
            // A keyboard has these signs already. The field keeps the focus, so that a phone's keyboard stays open.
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
      <p id={previewId} aria-live="polite" className={isUnreadable ? "field-error" : "field-hint"}>
        {typed !== "" && tex ? (
          <>
            {text("math.readAs")} <Formula tex={`\\displaystyle ${tex}`} isBlock={false} />
          </>
        ) : (
          text(isUnreadable ? "math.unreadable" : "math.hint")
        )}
      </p>
      {hint !== undefined && <p className="field-hint">{hint}</p>}
    </div>
  );
}
