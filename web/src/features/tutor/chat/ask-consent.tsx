/** Asks for consent above the answer that needed it. */
import { useState } from "react";
import type { StreamChunk } from "../../../client/contract.ts";
import { runCommand, useRead } from "../../../client/data.ts";
import { Button } from "../../../ui/button.tsx";
import { listText } from "../../../ui/list-text.ts";
import { ErrorNotice, Notice } from "../../../ui/notice.tsx";
import { text } from "../../../ui/text.ts";

interface AskConsentProps {
  readonly purpose: NonNullable<StreamChunk<"tutor.askLlm">["consent"]>;
  /** Asks the question again. Null while no question can be asked. */
  readonly onAllowed: (() => void) | null;
}

/** Nothing once the person has chosen, or if only a guardian can. */
export function AskConsent({ purpose, onAllowed }: AskConsentProps) {
  const choice = useRead("consent.getChoices", {}).data?.choices.find((each) => each.purpose === purpose);
  const hosts = useRead("language-models.getConsent", {}).data?.hosts;
  const [isSent, setSent] = useState(false);
  const [error, setError] = useState<unknown>(null);
  if (choice?.basis !== "default" || hosts === undefined) return null;

  async function choose(isGiven: boolean) {
    setSent(true);
    try {
      await runCommand("consent.setChoice", { purpose, isGiven });
      if (isGiven) onAllowed?.();
    } catch (failure) {
      setError(failure);
      setSent(false);
    }
  }
  return (
    <Notice title={text(`chat.consent.${purpose}`)}>
      <div className="stack-tight">
        <p>
          {text(`chat.consent.${purpose}.hint`)}{" "}
          {hosts.length > 0 && text("chat.consent.hosts", { hosts: listText(hosts) })}{" "}
          {text("chat.consent.change")}
        </p>
        <ErrorNotice error={error} />
        <div className="chat-choices">
          <Button isDisabled={isSent || onAllowed === null} onPress={() => void choose(true)}>
            {text("chat.consent.allow")}
          </Button>
          <Button isDisabled={isSent} onPress={() => void choose(false)}>
            {text("chat.consent.refuse")}
          </Button>
        </div>
      </div>
    </Notice>
  );
}
