/** The first single sign-on of someone who has an account but no password. They confirm it with a code. */
import { useState } from "react";
import { command } from "../../../client/client.ts";
import { Gate } from "../../../shared/gate/gate.tsx";
import { Button } from "../../../ui/button.tsx";
import { PageTitle } from "../../../ui/elements.tsx";
import { TextField } from "../../../ui/forms/fields.tsx";
import { Form } from "../../../ui/forms/form.tsx";
import { formFor } from "../../../ui/forms/form-for.ts";
import { text } from "../../../ui/text.ts";
import "../messages.ts";

const form = formFor("sso.finishSignIn", ["emailCode"]);

interface LinkByCodeProps {
  readonly tokens: { readonly attemptToken: string; readonly resultToken: string };
  readonly email: string;
  readonly providerName: string;
  /** Where a new sign-in starts. */
  readonly againPath: string;
  readonly onCode: (code: string) => Promise<void>;
}

export function LinkByCode({ tokens, email, providerName, againPath, onCode }: LinkByCodeProps) {
  const [isSent, setSent] = useState(false);
  async function send(_fields: unknown, key: string) {
    await command("sso.sendLinkCode", tokens, key);
    setSent(true);
  }
  return (
    <Gate>
      <PageTitle title={text("sso.code.title")} />
      <p role="status">{text(isSent ? "sso.code.sent" : "sso.code.lead", { email, name: providerName })}</p>
      {isSent ? (
        <Form draft={null} form={form} key="enter" onSubmit={({ emailCode }) => onCode(emailCode ?? "")}>
          {({ isPending }) => (
            <>
              <TextField
                {...form.field("emailCode")}
                label={text("sso.code.label")}
                autoComplete="one-time-code"
                isCode
                isRequired
                autoFocus
              />
              <Button type="submit" look="primary" isPending={isPending}>
                {text("signIn.title")}
              </Button>
            </>
          )}
        </Form>
      ) : (
        <Form draft={null} key="send" onSubmit={send}>
          {({ isPending }) => (
            <Button type="submit" look="primary" isPending={isPending}>
              {text("sso.code.send")}
            </Button>
          )}
        </Form>
      )}
      <p>
        <a href={againPath}>{text("sso.again")}</a>
      </p>
    </Gate>
  );
}
