/** Adds or changes a webhook, and shows its secret once. */
import { useState } from "react";
import type { ReadOutput } from "../../client/contract.ts";
import { useCommand, useRead } from "../../client/data.ts";
import { CopyField } from "../../shared/copy-field.tsx";
import { FormDialog } from "../../shared/form-dialog.tsx";
import { Button } from "../../ui/button.tsx";
import { Dialog } from "../../ui/dialog.tsx";
import { Checkbox, Select } from "../../ui/forms/choices.tsx";
import { TextField } from "../../ui/forms/fields.tsx";
import { formFor, type ValuesOf } from "../../ui/forms/form-for.ts";
import { text } from "../../ui/text.ts";

const form = formFor("webhooks.createWebhook", ["eventTypes", "url"]);

type Webhooks = ReadOutput<"webhooks.listWebhooks">;
export type Webhook = Webhooks["webhooks"][number];

export interface WebhookDialogProps {
  readonly webhook: Webhook | null;
  readonly events: Webhooks["events"];
  readonly onSecret: (secret: string) => void;
  readonly onClose: () => void;
}

const newToken = "new";

export function WebhookDialog({ webhook, events, onSecret, onClose }: WebhookDialogProps) {
  const tokens =
    useRead("identity.listAccessTokens", { limit: 100 }).data?.items.filter(
      ({ assistant }) => assistant === null,
    ) ?? [];
  const createToken = useCommand("identity.createAccessToken");
  const create = useCommand("webhooks.createWebhook");
  const update = useCommand("webhooks.updateWebhook");
  const [chosen, setChosen] = useState(webhook?.accessTokenId ?? newToken);
  const tokenId = tokens.some(({ id }) => id === chosen) ? chosen : newToken;

  /** Creates a read-only access token for the webhook. The token's secret is never shown, so no one can call the API with it. */
  async function addToken(url: string, key: string): Promise<string> {
    const name = text("webhooks.tokenName", { host: URL.parse(url)?.host ?? "" });
    const { accessToken } = await createToken.run({ name, readOnly: true, expiresInDays: 365 }, key);
    // If the webhook's address is refused, trying again must not create another token.
    setChosen(accessToken.id);
    return accessToken.id;
  }

  async function save({ url, eventTypes }: ValuesOf<typeof form>, key: string) {
    const settings = {
      url,
      eventTypes,
      accessTokenId: tokenId === newToken ? await addToken(url, key) : tokenId,
    };
    if (webhook === null) onSecret((await create.run(settings, key)).secret);
    else await update.run({ webhookId: webhook.webhookId, ...settings }, key);
  }

  return (
    <FormDialog
      form={form}
      title={text(webhook === null ? "webhooks.add" : "webhooks.edit")}
      submitLabel={text(webhook === null ? "webhooks.add" : "save")}
      draft={`webhook ${webhook?.webhookId ?? "new"}`}
      onSubmit={save}
      onClose={onClose}
    >
      <TextField
        {...form.field("url")}
        type="url"
        label={text("webhooks.url")}
        defaultValue={webhook?.url ?? ""}
      />
      <div className="stack-tight">
        <Select
          label={text("webhooks.token")}
          options={[
            { value: newToken, label: text("webhooks.newToken") },
            ...tokens.map(({ id, name }) => ({ value: id, label: name })),
          ]}
          value={tokenId}
          onChange={setChosen}
        />
        <p className="field-hint">{text("webhooks.tokenHint")}</p>
      </div>
      <fieldset className="webhook-events">
        <legend className="field-label">{text("webhooks.events")}</legend>
        {events.map(({ type }) => (
          <Checkbox
            key={type}
            {...form.field("eventTypes")}
            value={type}
            defaultSelected={webhook?.eventTypes.includes(type) ?? false}
          >
            <span className="mono">{type}</span>
          </Checkbox>
        ))}
      </fieldset>
    </FormDialog>
  );
}

export function SecretDialog({
  secret,
  onClose,
}: {
  readonly secret: string | null;
  readonly onClose: () => void;
}) {
  return (
    <Dialog title={text("webhooks.secretTitle")} isOpen={secret !== null} onClose={onClose}>
      <div className="stack">
        <p>{text("webhooks.secretHint")}</p>
        <CopyField label={text("webhooks.secret")} value={secret ?? ""} action={text("webhooks.copy")} />
        <div className="dialog-actions">
          <Button look="primary" onPress={onClose}>
            {text("webhooks.done")}
          </Button>
        </div>
      </div>
    </Dialog>
  );
}
