/** Lets people choose a new password with a link from an email, an admin or an instructor. */
import { useCallback, useEffect, useState } from "react";
import { CallError, command } from "../../../client/client.ts";
import type { CommandOutput } from "../../../client/contract.ts";
import { useAddressToken } from "../../../shared/gate/address-token.ts";
import { Gate } from "../../../shared/gate/gate.tsx";
import { Button } from "../../../ui/button.tsx";
import { TextField } from "../../../ui/forms/fields.tsx";
import { Form } from "../../../ui/forms/form.tsx";
import { ErrorNotice, Notice } from "../../../ui/notice.tsx";
import { text } from "../../../ui/text.ts";
import "../../../shared/gate/gate-messages.ts";
import { formFor, type ValuesOf } from "../../../ui/forms/form-for.ts";
import { SignIn } from "../sessions/sign-in.tsx";
import { NewPassword } from "./new-password.tsx";

const form = formFor("identity.resetPassword", ["password"], { email: "text" });

type Opened = CommandOutput<"identity.getPasswordReset">;

export function ResetPasswordPage() {
  const token = useAddressToken();
  return <Reset key={token} token={token} />;
}

function Reset({ token }: { readonly token: string }) {
  const [opened, setOpened] = useState<Opened | null>(null);
  const [error, setError] = useState<unknown>(null);
  const [done, setDone] = useState(false);
  const title = text("reset.title");

  useEffect(() => {
    document.title = `${title} · ${opened?.schoolName ?? "Lyceum"}`;
  }, [title, opened]);
  const open = useCallback(() => {
    if (token === "") return;
    setError(null);
    command("identity.getPasswordReset", { resetToken: token }).then(setOpened, setError);
  }, [token]);
  useEffect(open, [open]);

  async function choose({ password }: ValuesOf<typeof form>, key: string) {
    try {
      await command("identity.resetPassword", { resetToken: token, password }, key);
      setDone(true);
    } catch (failure) {
      if (!isAboutLink(failure)) throw failure;
      setError(failure);
    }
  }

  if (done && opened !== null) return <SignIn lead={text("reset.doneTitle")} onlyEmail={opened.email} />;
  return (
    <Gate>
      <h1>{title}</h1>
      {token === "" ? (
        <Notice tone="warm" title={text("reset.brokenTitle")}>
          <p>{text("reset.noToken")}</p>
        </Notice>
      ) : isAboutLink(error) ? (
        <>
          <Notice tone="danger" title={text("reset.brokenTitle")}>
            <p>{error.message}</p>
          </Notice>
          <a className="button" data-look="plain" href="/forgot-password">
            {text("reset.again")}
          </a>
        </>
      ) : error !== null ? (
        <ErrorNotice error={error} onRetry={open} />
      ) : opened === null ? (
        <p className="soft" role="status">
          {text("reset.opening")}
        </p>
      ) : (
        <>
          <p className="soft">{text("reset.lead", { name: opened.name })}</p>
          <Form form={form} refusals={{ weak_password: "password" }} draft={null} onSubmit={choose}>
            {({ isPending }) => (
              <>
                <TextField
                  {...form.field("email")}
                  label={text("signIn.account")}
                  autoComplete="username"
                  value={opened.email}
                  isReadOnly
                />
                <NewPassword {...form.field("password")} label={text("password.new")} email={opened.email} />
                <Button type="submit" look="primary" isPending={isPending}>
                  {text("reset.submit")}
                </Button>
              </>
            )}
          </Form>
        </>
      )}
    </Gate>
  );
}

/** Whether the link is the problem: used, expired or invalid. */
function isAboutLink(error: unknown): error is CallError {
  return error instanceof CallError && error.code.startsWith("reset_");
}
