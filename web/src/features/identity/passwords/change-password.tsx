/** Changes the person's password. All other sessions end, in case someone else knew the old one. */
import { useState } from "react";
import { useMe } from "../../../app/frame/me.ts";
import { Button } from "../../../ui/button.tsx";
import { Form } from "../../../ui/forms/form.tsx";
import { formFor } from "../../../ui/forms/form-for.ts";
import { text } from "../../../ui/text.ts";
import { toast } from "../../../ui/toast.tsx";
import { CurrentPassword, useHasPassword } from "./current-password.tsx";
import { NewPassword } from "./new-password.tsx";

const form = formFor("identity.changePassword", ["currentPassword", "newPassword"]);

export function ChangePasswordSection() {
  const { person } = useMe();
  const hasPassword = useHasPassword();
  const [timesChanged, setTimesChanged] = useState(0);

  return (
    <section className="section" aria-labelledby="change-password">
      <h2 id="change-password">{text(hasPassword ? "changePassword.title" : "changePassword.set")}</h2>
      <p className="soft prose">{text("changePassword.lead")}</p>
      <div className="card prose">
        {/* The key resets the form, so that no password stays on the page. */}
        <Form
          form={form}
          refusals={{ wrong_password: "currentPassword", weak_password: "newPassword" }}
          draft={null}
          key={timesChanged}
          given={{}}
          onDone={({ sessionsEnded }) => {
            toast(text("changePassword.done", { count: sessionsEnded }));
            setTimesChanged((times) => times + 1);
          }}
        >
          {({ isPending }) => (
            <>
              {/* Password managers need to know the account. */}
              <input type="hidden" name="username" autoComplete="username" value={person.email} />
              <CurrentPassword {...form.field("currentPassword")} label={text("changePassword.current")} />
              <NewPassword {...form.field("newPassword")} label={text("password.new")} email={person.email} />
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
