/** Unlocks private data after a change to sign-in that the person didn't make. */

import { useMe } from "../../../app/frame/me.ts";
import { useCommand, useRead } from "../../../client/data.ts";
import { FormDialogButton } from "../../../shared/form-dialog.tsx";
import { Button } from "../../../ui/button.tsx";
import { TextField } from "../../../ui/forms/fields.tsx";
import { Form } from "../../../ui/forms/form.tsx";
import { formFor } from "../../../ui/forms/form-for.ts";
import { text } from "../../../ui/text.ts";
import { toast } from "../../../ui/toast.tsx";
import { CurrentPassword, useHasPassword } from "../passwords/current-password.tsx";

const form = formFor("identity.unlockPrivateData", ["currentPassword"]);

export function UnlockSection() {
  const { person, isLocked } = useMe();
  const command = useCommand("identity.unlockPrivateData");
  const hasPassword = useHasPassword();
  const isChosen = useRead("identity.getSignInMethods", {}).data?.requiresOwnSignIn === true;
  if (!isLocked) return null;
  // Without an email address, no one can get a password that unlocks the private data, so starting over is the only way.
  const hasNoAddress = !person.email.includes("@") && !isChosen;
  // This step always appears. Skipping it would tell anyone with the link that the account has no private data.
  const startOver = text(hasNoAddress ? "unlock.startFresh" : "unlock.startOver");

  async function unlock(input: Parameters<typeof command.run>[0], key: string) {
    await command.run(input, key);
    toast(text("unlock.done"));
  }

  return (
    <section className="section" aria-labelledby="unlock">
      <h2 id="unlock">{text("unlock.title")}</h2>
      <p className="soft prose">
        {isChosen
          ? text("ownSignIn.on")
          : hasNoAddress
            ? text("unlock.afterLink")
            : text("unlock.lead", { email: person.email })}
      </p>
      <div className={hasNoAddress ? undefined : "card prose stack"}>
        {hasPassword && !hasNoAddress && (
          <Form
            form={form}
            refusals={{ wrong_password: "currentPassword", password_untrusted: "currentPassword" }}
            draft={null}
            onSubmit={unlock}
          >
            {({ isPending }) => (
              <>
                <TextField
                  {...form.field("currentPassword")}
                  label={text("unlock.password")}
                  type="password"
                  autoComplete="current-password"
                  isRequired
                />
                <div>
                  <Button type="submit" look="primary" isPending={isPending}>
                    {text("locked.unlock")}
                  </Button>
                </div>
              </>
            )}
          </Form>
        )}
        {!isChosen && !hasNoAddress && (
          <p>
            {text("unlock.noPassword")} <a href="/forgot-password">{text("unlock.byMail")}</a>
          </p>
        )}
        <div>
          <FormDialogButton
            form={form}
            title={startOver}
            submitLabel={startOver}
            draft={null}
            refusals={{ wrong_password: "currentPassword" }}
            onSubmit={(values, key) => unlock({ ...values, startsOver: true }, key)}
          >
            <p>{text(hasNoAddress ? "unlock.startFreshText" : "unlock.startOverText")}</p>
            {isChosen && (
              <CurrentPassword {...form.field("currentPassword")} label={text("unlock.password")} />
            )}
          </FormDialogButton>
        </div>
      </div>
    </section>
  );
}
