/** Changes the person's password. All other sessions end, in case someone else knew the old one. */
import { useState } from "react";
import { useMe } from "../../../app/frame/me.ts";
import { useCommand } from "../../../client/data.ts";
import { Button } from "../../../ui/button.tsx";
import { Form } from "../../../ui/forms/form.tsx";
import { text } from "../../../ui/text.ts";
import { toast } from "../../../ui/toast.tsx";
import { besideField } from "../field-problems.ts";
import { CurrentPassword, useHasPassword } from "./current-password.tsx";
import { NewPassword } from "./new-password.tsx";

export function ChangePasswordSection() {
  const { person } = useMe();
  const change = useCommand("identity.changePassword");
  const hasPassword = useHasPassword();
  const [timesChanged, setTimesChanged] = useState(0);

  async function submit(fields: Readonly<Record<string, string>>, key: string) {
    const { currentPassword = "", newPassword = "" } = fields;
    const { sessionsEnded } = await besideField(
      { wrong_password: "currentPassword", weak_password: "newPassword" },
      change.run({ currentPassword, newPassword }, key),
    );
    toast(text("changePassword.done", { count: sessionsEnded }));
    setTimesChanged((times) => times + 1);
  }

  return (
    <section className="section" aria-labelledby="change-password">
      <h2 id="change-password">{text(hasPassword ? "changePassword.title" : "changePassword.set")}</h2>
      <p className="soft prose">{text("changePassword.lead")}</p>
      <div className="card prose">
        {/* The key resets the form, so that no password stays on the page. */}
        <Form draft={null} key={timesChanged} onSubmit={submit}>
          {({ isPending }) => (
            <>
              {/* Password managers need to know the account. */}
              <input type="hidden" name="username" autoComplete="username" value={person.email} />
              <CurrentPassword label={text("changePassword.current")} name="currentPassword" />
              <NewPassword label={text("password.new")} name="newPassword" email={person.email} />
              <div>
                <Button type="submit" look="primary" isPending={isPending}>
                  {text(hasPassword ? "changePassword.submit" : "changePassword.set")}
                </Button>
              </div>
            </>
          )}
        </Form>
      </div>
    </section>
  );
}
