/** Creates an access token. The secret is only shown once. */
import { useState } from "react";
import type { CommandOutput } from "../../../client/contract.ts";
import { useCommand } from "../../../client/data.ts";
import { CopyField } from "../../../shared/copy-field.tsx";
import { Button } from "../../../ui/button.tsx";
import { Dialog } from "../../../ui/dialog.tsx";
import { Checkbox, Select } from "../../../ui/forms/choices.tsx";
import { DialogActions } from "../../../ui/forms/dialog-actions.tsx";
import { TextField } from "../../../ui/forms/fields.tsx";
import { Form } from "../../../ui/forms/form.tsx";
import { formFor, type ValuesOf } from "../../../ui/forms/form-for.ts";
import { Notice } from "../../../ui/notice.tsx";
import { text } from "../../../ui/text.ts";
import { type ChosenLimits, TokenLimitsFields } from "./token-limits.tsx";

const form = formFor("identity.createAccessToken", ["name", "oauthClient"]);

const daysOffered = ["7", "30", "90", "365"] as const;
type End = (typeof daysOffered)[number] | "date";
type Rights = "all" | "read";
type Created = Pick<CommandOutput<"identity.createAccessToken">, "secret" | "clientId">;

export interface CreateAccessTokenDialogProps {
  readonly isOpen: boolean;
  readonly onClose: () => void;
}

export function CreateAccessTokenDialog({ isOpen, onClose }: CreateAccessTokenDialogProps) {
  const [created, setCreated] = useState<Created | null>(null);

  function close() {
    setCreated(null);
    onClose();
  }

  return (
    <Dialog
      title={text(created === null ? "tokens.createTitle" : "tokens.secretTitle")}
      isOpen={isOpen}
      onClose={close}
    >
      {created === null ? (
        <CreateForm onCreated={setCreated} onCancel={close} />
      ) : (
        <>
          <Notice tone="warm">
            <p>{text("tokens.secretOnce")}</p>
          </Notice>
          {created.clientId === null ? (
            <CopyField label={text("tokens.secret")} value={created.secret} action={text("tokens.copy")} />
          ) : (
            <>
              <CopyField
                label={text("tokens.clientId")}
                value={created.clientId}
                action={text("tokens.copyClientId")}
              />
              <CopyField
                label={text("tokens.clientSecret")}
                value={created.secret}
                action={text("tokens.copyClientSecret")}
              />
              <p>{text("tokens.tokenUrl", { url: `${location.origin}/oauth/token` })}</p>
            </>
          )}
          <p className="faint">{text("tokens.secretUse")}</p>
          <div className="dialog-actions">
            <Button look="primary" onPress={close}>
              {text("done")}
            </Button>
          </div>
        </>
      )}
    </Dialog>
  );
}

interface CreateFormProps {
  readonly onCreated: (created: Created) => void;
  readonly onCancel: () => void;
}

function CreateForm({ onCreated, onCancel }: CreateFormProps) {
  const create = useCommand("identity.createAccessToken");
  const [end, setEnd] = useState<End>("90");
  const [lastDay, setLastDay] = useState("");
  const [rights, setRights] = useState<Rights>("all");
  const [limits, setLimits] = useState<ChosenLimits>({ areas: [], courseIds: [] });

  async function submit(fields: ValuesOf<typeof form>) {
    // The form's idempotency key doesn't change with these choices, so it can't be used here.
    const made = await create.run({
      ...fields,
      ...(end === "date"
        ? { expiresAt: new Date(`${lastDay}T23:59:59`).getTime() }
        : { expiresInDays: Number(end) }),
      readOnly: rights === "read",
      areas: [...limits.areas],
      courseIds: [...limits.courseIds],
    });
    onCreated(made);
  }

  return (
    <Form form={form} draft="access-token" onSubmit={submit}>
      {({ isPending }) => (
        <>
          <TextField
            {...form.field("name")}
            label={text("name")}
            hint={text("tokens.nameHint")}
            autoComplete="off"
          />
          <Select
            label={text("tokens.may")}
            options={[
              { value: "all", label: text("tokens.may.all") },
              { value: "read", label: text("tokens.may.read") },
            ]}
            value={rights}
            onChange={setRights}
          />
          <TokenLimitsFields value={limits} onChange={setLimits} />
          <Select
            label={text("tokens.holds")}
            options={[
              ...daysOffered.map((value) => ({
                value,
                label: text("tokens.days", { count: Number(value) }),
              })),
              { value: "date" as const, label: text("tokens.untilDate") },
            ]}
            value={end}
            onChange={setEnd}
          />
          {end === "date" && (
            <TextField
              label={text("tokens.endsOn")}
              type={"date" as "text"}
              value={lastDay}
              onChange={setLastDay}
              isRequired
            />
          )}
          <Checkbox {...form.field("oauthClient")}>{text("tokens.oauthClient")}</Checkbox>
          <DialogActions isPending={isPending} onCancel={onCancel}>
            {text("tokens.create")}
          </DialogActions>
        </>
      )}
    </Form>
  );
}
