/**
 * The unsubscribe link in emails. It works without signing in, but people must press a button, because mail scanners
 * open links.
 */
import { useEffect, useState } from "react";
import { CallError, command } from "../../client/client.ts";
import type { CommandOutput } from "../../client/contract.ts";
import { useAddressToken } from "../../shared/gate/address-token.ts";
import { Gate } from "../../shared/gate/gate.tsx";
import "../../shared/gate/gate-messages.ts";
import { Button } from "../../ui/button.tsx";
import { ErrorNotice, Notice } from "../../ui/notice.tsx";
import { labelOf, text } from "../../ui/text.ts";
import "./messages.ts";

export function UnsubscribePage() {
  const token = useAddressToken();
  const [ended, setEnded] = useState<CommandOutput<"notifications.unsubscribe"> | null>(null);
  const [error, setError] = useState<unknown>(null);
  const title = text("unsubscribe.title");
  useEffect(() => {
    document.title = `${title} · Lyceum`;
  }, [title]);

  function end(everything: boolean) {
    setError(null);
    command("notifications.unsubscribe", { token, everything }).then(setEnded, setError);
  }

  const isBroken = error instanceof CallError && error.code === "link_invalid";
  return (
    <Gate>
      <h1>{title}</h1>
      {token === "" || isBroken ? (
        <Notice tone="warm" title={text("reset.brokenTitle")}>
          <p>{isBroken ? error.message : text("unsubscribe.noToken")}</p>
        </Notice>
      ) : ended === null ? (
        <div className="stack">
          <p>{text("unsubscribe.lead")}</p>
          <ErrorNotice error={error} />
          <Button look="primary" onPress={() => end(false)}>
            {text("unsubscribe.these")}
          </Button>
          <Button look="plain" onPress={() => end(true)}>
            {text("unsubscribe.everything")}
          </Button>
        </div>
      ) : (
        <div className="stack" role="status">
          <p>{text("unsubscribe.done")}</p>
          <ul>
            {ended.kinds.map((kind) => (
              <li key={kind}>{labelOf(`notifications.kind.${kind}`)}</li>
            ))}
          </ul>
          <p className="soft">{text("unsubscribe.undo")}</p>
        </div>
      )}
      <a className="button" data-look="quiet" href="/sign-in">
        {text("signIn.title")}
      </a>
    </Gate>
  );
}
