/** A link or token with a button to copy it. */
import { useRef, useState } from "react";
import { Button } from "../ui/button.tsx";
import { TextField } from "../ui/forms/fields.tsx";
import { text } from "../ui/text.ts";
import "./messages.ts";

export interface CopyFieldProps {
  readonly label: string;
  readonly value: string;
  /** The button's label, such as "Copy link". */
  readonly action: string;
  /** For longer texts. */
  readonly rows?: number;
}

type Outcome = "none" | "copied" | "byHand";

export function CopyField({ label, value, action, rows }: CopyFieldProps) {
  const frame = useRef<HTMLDivElement>(null);
  const [outcome, setOutcome] = useState<Outcome>("none");

  async function copy() {
    try {
      await navigator.clipboard.writeText(value);
      setOutcome("copied");
    } catch {
      // The browser refused, which it does without TLS. Select the text instead.
      const input = frame.current?.querySelector<HTMLInputElement | HTMLTextAreaElement>("input, textarea");
      input?.focus();
      input?.select();
      setOutcome("byHand");
    }
  }

  return (
    <div className="stack-tight" ref={frame}>
      <TextField
        label={label}
        value={value}
        isReadOnly
        isCode={rows === undefined}
        {...(rows === undefined ? {} : { rows })}
      />
      <div className="row">
        <Button icon="copy" onPress={() => void copy()}>
          {action}
        </Button>
        <span role="status" className="soft">
          {outcome !== "none" && text(`copy.${outcome}`)}
        </span>
      </div>
    </div>
  );
}
