/** The passkeys on the account page. */
import { useState } from "react";
import { Loaded } from "../../../app/frame/loaded.tsx";
import type { ReadOutput } from "../../../client/contract.ts";
import { useCommand, useRead } from "../../../client/data.ts";
import { Button } from "../../../ui/button.tsx";
import { Dialog } from "../../../ui/dialog.tsx";
import { Badge, DateTime } from "../../../ui/elements.tsx";
import { TextField } from "../../../ui/forms/fields.tsx";
import { Form } from "../../../ui/forms/form.tsx";
import { formFor, type ValuesOf } from "../../../ui/forms/form-for.ts";
import { text } from "../../../ui/text.ts";
import { toast } from "../../../ui/toast.tsx";
import { CurrentPassword } from "../passwords/current-password.tsx";
import { deviceName } from "../sessions/device-name.ts";
import { RecoveryCodes } from "../two-step/recovery-codes.tsx";
import { rememberPasskey } from "./passkey-sign-in.ts";
import { makePasskey, unusableBecause } from "./passkeys.ts";
import "./passkey-messages.ts";
import "../two-step/second-step-messages.ts";

const addForm = formFor("identity.addPasskey", ["name"], { password: "text" });
const removeForm = formFor("identity.removePasskey", ["currentPassword"]);

type Passkey = ReadOutput<"identity.getSignInMethods">["passkeys"][number];
type Open = { readonly kind: "add" } | { readonly kind: "remove"; readonly passkey: Passkey } | null;

export function PasskeysSection() {
  const methods = useRead("identity.getSignInMethods", {});
  const [open, setOpen] = useState<Open>(null);
  const close = () => setOpen(null);
  const unusable = unusableBecause();
  return (
    <section className="section" aria-labelledby="passkeys">
      <h2 id="passkeys">{text("passkey.title")}</h2>
      <Loaded of={methods}>
        {({ passkeys }) => (
          <div className="card stack">
            <p className="prose">{text("passkey.lead")}</p>
            {passkeys.length === 0 ? (
              <p className="soft">{text("passkey.none")}</p>
            ) : (
              <ul className="list">
                {passkeys.map((passkey) => (
                  <PasskeyItem
                    key={passkey.id}
                    passkey={passkey}
                    onRemove={() => setOpen({ kind: "remove", passkey })}
                  />
                ))}
              </ul>
            )}
            {unusable === null ? (
              <div>
                <Button icon="key" onPress={() => setOpen({ kind: "add" })}>
                  {text("passkey.add")}
                </Button>
              </div>
            ) : (
              <p className="soft prose">{text(unusable)}</p>
            )}
          </div>
        )}
      </Loaded>
      {open?.kind === "add" && <AddDialog onClose={close} />}
      {open?.kind === "remove" && <RemoveDialog passkey={open.passkey} onClose={close} />}
    </section>
  );
}

function PasskeyItem({ passkey, onRemove }: { readonly passkey: Passkey; readonly onRemove: () => void }) {
  const { name, isSynced, madeAt, usedAt } = passkey;
  return (
    <li className="row row-apart">
      <div className="grow">
        <p className="item-title">
          {name} {isSynced && <Badge>{text("passkey.synced")}</Badge>}
        </p>
        <p className="faint">
          {text("passkey.made")} <DateTime at={madeAt} dateOnly /> ·{" "}
          {usedAt === null ? text("passkey.neverUsed") : text("passkey.used")}{" "}
          {usedAt !== null && <DateTime at={usedAt} />}
        </p>
      </div>
      <Button onPress={onRemove} aria-label={text("passkey.removeOf", { name })}>
        {text("remove")}
      </Button>
    </li>
  );
}

function AddDialog({ onClose }: { readonly onClose: () => void }) {
  const begin = useCommand("identity.beginPasskey");
  const add = useCommand("identity.addPasskey");
  const [codes, setCodes] = useState<readonly string[] | null>(null);
  const device = deviceName(navigator.userAgent);

  async function make({ password, name }: ValuesOf<typeof addForm>) {
    // Use a new key each time, because a challenge only works once.
    const begun = await begin.run({ currentPassword: password }, crypto.randomUUID());
    const made = await makePasskey(begun);
    const { challengeId } = begun;
    const { recoveryCodes } = await add.run({ challengeId, name, made }, challengeId);
    rememberPasskey();
    toast(text("passkey.added"));
    if (recoveryCodes === null) onClose();
    else setCodes(recoveryCodes);
  }

  return (
    <Dialog title={text(codes === null ? "passkey.addTitle" : "passkey.recovery")} isOpen onClose={onClose}>
      {codes !== null ? (
        <RecoveryCodes codes={codes} onDone={onClose} />
      ) : (
        <Form form={addForm} draft="new-passkey" refusals={{ wrong_password: "password" }} onSubmit={make}>
          {({ isPending }) => (
            <>
              <p>{text("passkey.addLead")}</p>
              <TextField
                {...addForm.field("name")}
                label={text("name")}
                hint={text("passkey.nameHint")}
                autoComplete="off"
                defaultValue={
                  device === null || device.system === null
                    ? ""
                    : text("passkey.defaultName", { browser: device.browser, system: device.system })
                }
              />
              <CurrentPassword {...addForm.field("password")} label={text("signIn.password")} />
              <Actions
                isPending={isPending}
                onClose={onClose}
                look="primary"
                action={text("passkey.create")}
              />
            </>
          )}
        </Form>
      )}
    </Dialog>
  );
}

function RemoveDialog({ passkey, onClose }: { readonly passkey: Passkey; readonly onClose: () => void }) {
  return (
    <Dialog title={text("passkey.removeTitle", { name: passkey.name })} isOpen onClose={onClose}>
      <Form
        form={removeForm}
        draft={null}
        refusals={{ wrong_password: "currentPassword" }}
        given={{ passkeyId: passkey.id }}
        onDone={() => {
          toast(text("passkey.removed"));
          onClose();
        }}
      >
        {({ isPending }) => (
          <>
            <p>{text("passkey.removeLead")}</p>
            <CurrentPassword {...removeForm.field("currentPassword")} label={text("signIn.password")} />
            <Actions isPending={isPending} onClose={onClose} look="danger" action={text("remove")} />
          </>
        )}
      </Form>
    </Dialog>
  );
}

interface ActionsProps {
  readonly isPending: boolean;
  readonly look: "primary" | "danger";
  readonly action: string;
  readonly onClose: () => void;
}

function Actions({ isPending, look, action, onClose }: ActionsProps) {
  return (
    <div className="dialog-actions">
      <Button onPress={onClose}>{text("cancel")}</Button>
      <Button type="submit" look={look} isPending={isPending}>
        {action}
      </Button>
    </div>
  );
}
