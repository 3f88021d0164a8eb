/** The recovery codes, which are only shown once. People must save or print them to continue. */
import { useState } from "react";
import { Button } from "../../../ui/button.tsx";
import { Checkbox } from "../../../ui/forms/choices.tsx";
import { saveFile } from "../../../ui/save-file.ts";
import { text } from "../../../ui/text.ts";
import "./second-step-messages.ts";
import "./second-step.css";

export interface RecoveryCodesProps {
  readonly codes: readonly string[];
  readonly onDone: () => void;
}

export function RecoveryCodes({ codes, onDone }: RecoveryCodesProps) {
  const [isKept, setKept] = useState(false);

  function save() {
    const file = new Blob([`${text("recovery.fileTitle")}\n\n${codes.join("\n")}\n`], { type: "text/plain" });
    saveFile(file, "recovery-codes.txt");
  }

  return (
    <div className="stack">
      <p>{text("recovery.lead")}</p>
      <ol className="recovery-codes" aria-label={text("recovery.title")}>
        {codes.map((code) => (
          <li key={code} className="mono">
            {code}
          </li>
        ))}
      </ol>
      <div className="row">
        <Button onPress={save}>{text("recovery.save")}</Button>
        <Button onPress={() => window.print()}>{text("recovery.print")}</Button>
      </div>
      <Checkbox isSelected={isKept} onChange={setKept}>
        {text("recovery.kept")}
      </Checkbox>
      <div>
        <Button look="primary" isDisabled={!isKept} onPress={onDone}>
          {text("recovery.goOn")}
        </Button>
      </div>
    </div>
  );
}
