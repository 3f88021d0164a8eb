/**
 * Asks for consent on a course's home page, and above an answer that still lacks it. The school keeps a record of each choice, so
 * asking only in the tutor would tell it who uses the tutor, and since when.
 */
import { useState } from "react";
import type { StreamChunk } from "../../../client/contract.ts";
import { runCommand, useRead } from "../../../client/data.ts";
import { Button } from "../../../ui/button.tsx";
import { Checkbox } from "../../../ui/forms/choices.tsx";
import { listText } from "../../../ui/list-text.ts";
import { ErrorNotice, Notice } from "../../../ui/notice.tsx";
import { text } from "../../../ui/text.ts";
import "./messages.ts";

interface AskConsentProps {
  readonly purpose: NonNullable<StreamChunk<"tutor.askLlm">["consent"]>;
  /** Asks the question again. Null while no question can be asked. Left out on the home page. */
  readonly onAllowed?: (() => void) | null;
}

/** The home page offers these too, because nothing else but the tutor asks for them. */
const further = ["hosted_photos", "tutor_records"] as const;

/** Nothing once the person has chosen, or if only a guardian can. */
export function AskConsent({ purpose, onAllowed }: AskConsentProps) {
  const open = useRead("consent.getChoices", {}).data?.choices.filter(({ basis }) => basis === "default");
  const isOpen = (wanted: string) => open?.some((each) => each.purpose === wanted);
  const [ticked, setTicked] = useState<Partial<Record<(typeof further)[number], boolean>>>({});
  const hosts = useRead("language-models.getConsent", {}).data?.hosts;
  const [isSent, setSent] = useState(false);
  const [error, setError] = useState<unknown>(null);
  if (!isOpen(purpose) || hosts === undefined) return null;

  async function choose(isGiven: boolean) {
    setSent(true);
    try {
      for (const each of [...further.filter((other) => isGiven && ticked[other]), purpose])
        await runCommand("consent.setChoice", { purpose: each, isGiven });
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
        {onAllowed === undefined &&
          further.filter(isOpen).map((each) => (
            <Checkbox
              key={each}
              isKept={false}
              onChange={(isTicked) => setTicked({ ...ticked, [each]: isTicked })}
            >
              {text(`chat.consent.also.${each}`)}
            </Checkbox>
          ))}
        <ErrorNotice error={error} />
        <div className="row">
          <Button isDisabled={isSent || onAllowed === null} onPress={() => void choose(true)}>
            {text(onAllowed === undefined ? "chat.consent.allowAhead" : "chat.consent.allow")}
          </Button>
          <Button isDisabled={isSent} onPress={() => void choose(false)}>
            {text("chat.consent.refuse")}
          </Button>
        </div>
      </div>
    </Notice>
  );
}
