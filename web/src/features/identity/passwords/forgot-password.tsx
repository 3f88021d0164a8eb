/** Requests a link to reset the password. The answer never tells whether the account exists. */
import { useEffect, useState } from "react";
import { command, read } from "../../../client/client.ts";
import type { School } from "../../../client/contract.ts";
import { Gate } from "../../../shared/gate/gate.tsx";
import { Button } from "../../../ui/button.tsx";
import { TextField } from "../../../ui/forms/fields.tsx";
import { Form } from "../../../ui/forms/form.tsx";
import { formFor, type ValuesOf } from "../../../ui/forms/form-for.ts";
import { ErrorNotice, Notice } from "../../../ui/notice.tsx";
import { text } from "../../../ui/text.ts";
import "../../../shared/gate/gate-messages.ts";

const form = formFor("identity.requestPasswordReset", ["email"]);

export function ForgotPasswordPage() {
  const [school, setSchool] = useState<School | null>(null);
  const [error, setError] = useState<unknown>(null);
  const [asked, setAsked] = useState<string | null>(null);
  const title = text("forgot.title");

  useEffect(() => {
    read("identity.getSchool", {}).then(setSchool, setError);
  }, []);
  useEffect(() => {
    document.title = `${title} · ${school?.name || "Lyceum"}`;
  }, [title, school]);

  async function ask({ email }: ValuesOf<typeof form>, key: string) {
    await command("identity.requestPasswordReset", { email }, key);
    setAsked(email);
  }

  return (
    <Gate school={school}>
      <h1>{title}</h1>
      <ErrorNotice error={error} />
      {school !== null && !school.sendsMail && <p className="soft">{text("forgot.noMail")}</p>}
      {school?.sendsMail === true &&
        (asked === null ? (
          <>
            <p className="soft">{text("forgot.lead")}</p>
            <Form form={form} draft="forgot-password" onSubmit={ask}>
              {({ isPending }) => (
                <>
                  <TextField
                    {...form.field("email")}
                    label={text("signIn.email")}
                    type="email"
                    autoComplete="username"
                  />
                  <Button type="submit" look="primary" isPending={isPending}>
                    {text("forgot.submit")}
                  </Button>
                </>
              )}
            </Form>
          </>
        ) : (
          <div role="status">
            <Notice tone="good" title={text("forgot.doneTitle")}>
              <p>{text("forgot.done", { email: asked })}</p>
            </Notice>
          </div>
        ))}
      <p className="soft">{text("forgot.byCode")}</p>
      <p>
        <a href="/sign-in">{text("forgot.back")}</a>
      </p>
    </Gate>
  );
}
