/** The school's webhooks. */
import { Link } from "@tanstack/react-router";
import { useState } from "react";
import { Loaded } from "../../app/frame/loaded.tsx";
import { useRead } from "../../client/data.ts";
import { Button } from "../../ui/button.tsx";
import { Badge, EmptyState, type Tone } from "../../ui/elements.tsx";
import { text } from "../../ui/text.ts";
import "./messages.ts";
import { SecretDialog, type Webhook, WebhookDialog } from "./save-webhook.tsx";
import "./webhooks.css";

export function WebhooksPage() {
  const list = useRead("webhooks.listWebhooks", {});
  const [isAdding, setAdding] = useState(false);
  const [secret, setSecret] = useState<string | null>(null);
  const add = (
    <Button look="primary" icon="plus" onPress={() => setAdding(true)}>
      {text("webhooks.add")}
    </Button>
  );
  return (
    <Loaded of={list}>
      {({ webhooks, events }) => (
        <div className="stack">
          {webhooks.length === 0 ? (
            <EmptyState icon="send" title={text("webhooks.none")} hint={text("webhooks.lead")}>
              {add}
            </EmptyState>
          ) : (
            <>
              <div className="row row-apart">
                <p className="soft">{text("webhooks.lead")}</p>
                {add}
              </div>
              <ul className="list" aria-label={text("webhooks.all")}>
                {webhooks.map((webhook) => (
                  <li key={webhook.webhookId}>
                    <div className="grow webhook-address">
                      <Link
                        to="/integrations/webhooks/$webhookId"
                        params={{ webhookId: webhook.webhookId }}
                        className="item-title"
                      >
                        {webhook.url}
                      </Link>
                      <p className="faint">
                        {text("webhooks.facts", {
                          count: webhook.eventTypes.length,
                          owner: webhook.ownerName,
                        })}
                      </p>
                    </div>
                    <WebhookState webhook={webhook} />
                  </li>
                ))}
              </ul>
            </>
          )}
          {isAdding && (
            <WebhookDialog
              webhook={null}
              events={events}
              onSecret={setSecret}
              onClose={() => setAdding(false)}
            />
          )}
          <SecretDialog secret={secret} onClose={() => setSecret(null)} />
        </div>
      )}
    </Loaded>
  );
}

export function shownState({ state, failingSince }: Webhook) {
  return state === "on" && failingSince !== null ? "failing" : state;
}

export function WebhookState({ webhook }: { readonly webhook: Webhook }) {
  const state = shownState(webhook);
  const tone: Tone | undefined = state === "on" ? "good" : state === "paused" ? undefined : "danger";
  return <Badge tone={tone}>{text(`webhooks.state.${state}`)}</Badge>;
}
