/** A form with one large field: for the code, the name and typed answers. */
import { type ComponentProps, type FormEvent, useRef, useState } from "react";
import { text } from "../../../ui/text.ts";
import type { Problem } from "./scene.tsx";

interface LineFormProps {
  readonly label: string;
  readonly hint?: string;
  readonly action: string;
  readonly field: ComponentProps<"input">;
  /** Adds a key for negative numbers, which the number pad of some phones lacks. */
  readonly hasSignKey?: boolean;
  /** Resolves with what is wrong, or null. */
  readonly onSubmit: (typed: string) => Promise<Problem | null>;
}

export function LineForm({ label, hint, action, field, hasSignKey = false, onSubmit }: LineFormProps) {
  const input = useRef<HTMLInputElement>(null);
  const [problem, setProblem] = useState<Problem | null>(null);
  const [isPending, setPending] = useState(false);

  async function submit(event: FormEvent) {
    event.preventDefault();
    const typed = input.current?.value.trim() ?? "";
    if (isPending || typed === "") return;
    setPending(true);
    setProblem(await onSubmit(typed));
    setPending(false);
    input.current?.focus();
  }

  function changeSign() {
    if (input.current === null) return;
    const { value } = input.current;
    input.current.value = value.startsWith("-") ? value.slice(1) : `-${value}`;
    input.current.focus();
  }

  return (
    <form className="line-form" onSubmit={(event) => void submit(event)}>
      <label htmlFor="line">{label}</label>
      <div className="line-field">
        <input
          id="line"
          ref={input}
          required
          dir="auto"
          autoComplete="off"
          autoCorrect="off"
          spellCheck={false}
          enterKeyHint="go"
          aria-invalid={problem !== null}
          aria-describedby="lead line-note"
          {...field}
        />
        {hasSignKey && (
          <button type="button" className="tool" aria-label={text("play.changeSign")} onClick={changeSign}>
            ±
          </button>
        )}
      </div>
      <p id="line-note" className={problem === null ? "hint" : "problem"} aria-live="polite">
        {problem?.message ?? hint}
      </p>
      <button type="submit" className="action">
        {isPending ? text("play.sending") : action}
      </button>
    </form>
  );
}
