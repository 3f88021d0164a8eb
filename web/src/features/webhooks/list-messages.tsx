/** One webhook: how it's doing, what admins can do with it, and its messages. */
import { useNavigate, useParams } from "@tanstack/react-router";
import { useState } from "react";
import { Loaded, Paged } from "../../app/frame/loaded.tsx";
import type { ReadOutput } from "../../client/contract.ts";
import { useCommand, usePages, useRead } from "../../client/data.ts";
import { Button } from "../../ui/button.tsx";
import { ConfirmDialog } from "../../ui/dialog.tsx";
import { Badge, dateTimeText, EmptyState, relativeText } from "../../ui/elements.tsx";
import { Menu } from "../../ui/menu.tsx";
import { Notice } from "../../ui/notice.tsx";
import { Segments } from "../../ui/segments.tsx";
import { text } from "../../ui/text.ts";
import { reasonOf, toast } from "../../ui/toast.tsx";
import { shownState, WebhookState } from "./list-webhooks.tsx";
import "./messages.ts";
import { SecretDialog, type Webhook, WebhookDialog, type WebhookDialogProps } from "./save-webhook.tsx";

type Message = ReadOutput<"webhooks.listWebhookMessages">["items"][number];

const tell = (error: unknown) => toast(reasonOf(error));

export function WebhookPage() {
  const { webhookId = "" } = useParams({ strict: false });
  return (
    <Loaded of={useRead("webhooks.listWebhooks", {})}>
      {({ webhooks, events }) => {
        const webhook = webhooks.find((each) => each.webhookId === webhookId);
        if (webhook === undefined) return <EmptyState icon="send" title={text("webhooks.missing")} />;
        return (
          <div className="stack-wide">
            <Head webhook={webhook} events={events} />
            <Messages webhookId={webhookId} />
          </div>
        );
      }}
    </Loaded>
  );
}

function Head({
  webhook,
  events,
}: {
  readonly webhook: Webhook;
  readonly events: WebhookDialogProps["events"];
}) {
  const navigate = useNavigate();
  const test = useCommand("webhooks.sendTest");
  const pause = useCommand("webhooks.pauseWebhook");
  const replace = useCommand("webhooks.replaceSecret");
  const remove = useCommand("webhooks.removeWebhook");
  const [open, setOpen] = useState<"edit" | "replace" | "remove" | null>(null);
  const [secret, setSecret] = useState<string | null>(null);
  const { webhookId, failingSince } = webhook;
  const state = shownState(webhook);
  const isPaused = webhook.state !== "on" && webhook.state !== "token_ended";
  const close = () => setOpen(null);
  return (
    <div className="stack">
      <div className="row">
        <h2 className="webhook-address">{webhook.url}</h2>
        <WebhookState webhook={webhook} />
      </div>
      <p className="faint">{webhook.eventTypes.join(" · ")}</p>
      {state !== "on" && (
        <Notice tone="warm">
          {text(`webhooks.why.${state}`, { when: dateTimeText(failingSince ?? 0) })}
        </Notice>
      )}
      <div className="row">
        <Button
          icon="send"
          isPending={test.isPending}
          onPress={() => void test.run({ webhookId }).catch(tell)}
        >
          {text("webhooks.test")}
        </Button>
        <Button
          icon={isPaused ? "play" : "pause"}
          isPending={pause.isPending}
          onPress={() => void pause.run({ webhookId, isPaused: !isPaused }).catch(tell)}
        >
          {text(isPaused ? "webhooks.resume" : "webhooks.pause")}
        </Button>
        <Menu
          label={text("webhooks.actions")}
          actions={[
            { id: "edit", label: text("webhooks.edit"), icon: "edit", run: () => setOpen("edit") },
            {
              id: "replace",
              label: text("webhooks.replaceSecret"),
              icon: "key",
              run: () => setOpen("replace"),
            },
            {
              id: "remove",
              label: text("webhooks.remove"),
              icon: "close",
              isDangerous: true,
              run: () => setOpen("remove"),
            },
          ]}
        />
      </div>
      {open === "edit" && (
        <WebhookDialog webhook={webhook} events={events} onSecret={setSecret} onClose={close} />
      )}
      <ConfirmDialog
        title={text("webhooks.replaceTitle")}
        isOpen={open === "replace"}
        onClose={close}
        confirmLabel={text("webhooks.replaceSecret")}
        cancelLabel={text("cancel")}
        onConfirm={async (key) => setSecret((await replace.run({ webhookId }, key)).secret)}
      >
        <p>{text("webhooks.replaceText")}</p>
      </ConfirmDialog>
      <ConfirmDialog
        title={text("webhooks.removeTitle")}
        isOpen={open === "remove"}
        onClose={close}
        confirmLabel={text("webhooks.remove")}
        cancelLabel={text("cancel")}
        isDanger
        onConfirm={(key) =>
          remove.run({ webhookId }, key).then(() => navigate({ to: "/integrations/webhooks" }))
        }
      >
        <p>{text("webhooks.removeText")}</p>
      </ConfirmDialog>
      <SecretDialog secret={secret} onClose={() => setSecret(null)} />
    </div>
  );
}

function Messages({ webhookId }: { readonly webhookId: string }) {
  const [shown, setShown] = useState<"all" | "pending" | "failed">("all");
  const messages = usePages("webhooks.listWebhookMessages", {
    webhookId,
    limit: 20,
    ...(shown !== "all" && { state: shown }),
  });
  const { run } = useCommand("webhooks.replayMessages");
  const replay = (which: { messageId?: string }) =>
    void run({ webhookId, ...which }).then(() => toast(text("webhooks.replaying")), tell);
  return (
    <section className="section" aria-labelledby="messages">
      <div className="row row-apart">
        <h3 id="messages">{text("webhooks.messages")}</h3>
        <Segments
          label={text("webhooks.messages")}
          options={(["all", "pending", "failed"] as const).map((value) => ({
            value,
            label: text(`webhooks.shown.${value}`),
          }))}
          value={shown}
          onChange={setShown}
        />
      </div>
      <Paged of={messages}>
        {(items) =>
          items.length === 0 ? (
            <p className="soft">{text("webhooks.noMessages")}</p>
          ) : (
            <>
              {items.some(({ state }) => state === "failed") && (
                <div>
                  <Button icon="again" onPress={() => replay({})}>
                    {text("webhooks.replayFailed")}
                  </Button>
                </div>
              )}
              <ul className="list">
                {items.map((message) => (
                  <MessageLine
                    key={message.messageId}
                    message={message}
                    onReplay={() => replay({ messageId: message.messageId })}
                  />
                ))}
              </ul>
            </>
          )
        }
      </Paged>
    </section>
  );
}

const tones = { pending: "warm", delivered: "good", failed: "danger" } as const;

function MessageLine({ message, onReplay }: { readonly message: Message; readonly onReplay: () => void }) {
  const { state, attempts, nextAttemptAt, problem } = message;
  const facts = [
    dateTimeText(message.occurredAt),
    attempts > 0 && text("webhooks.attempts", { count: attempts }),
    nextAttemptAt !== null &&
      text("webhooks.next", { when: relativeText(Math.max(nextAttemptAt, Date.now() + 10_000)) }),
    problem,
  ];
  return (
    <li>
      <div className="grow">
        <details>
          <summary className="mono">{message.type}</summary>
          <pre className="webhook-body">{JSON.stringify(JSON.parse(message.body), null, 2)}</pre>
        </details>
        <p className="faint">{facts.filter(Boolean).join(" · ")}</p>
      </div>
      <Badge tone={tones[state]}>{text(`webhooks.shown.${state}`)}</Badge>
      <Button look="quiet" onPress={onReplay}>
        {text("webhooks.replay")}
      </Button>
    </li>
  );
}
