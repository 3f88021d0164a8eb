/** Unlocks private data after a change to sign-in that the person didn't make. */
import { useState } from "react";
import { useMe } from "../../../app/frame/me.ts";
import { useCommand } from "../../../client/data.ts";
import { Button } from "../../../ui/button.tsx";
import { ConfirmDialog } from "../../../ui/dialog.tsx";
import { TextField } from "../../../ui/forms/fields.tsx";
import { Form } from "../../../ui/forms/form.tsx";
import { formFor } from "../../../ui/forms/form-for.ts";
import { text } from "../../../ui/text.ts";
import { toast } from "../../../ui/toast.tsx";
import { useHasPassword } from "../passwords/current-password.tsx";

const form = formFor("identity.unlockPrivateData", ["currentPassword"]);

export function UnlockSection() {
  const { person, isLocked } = useMe();
  const command = useCommand("identity.unlockPrivateData");
  const hasPassword = useHasPassword();
  const [isAsking, setAsking] = useState(false);
  if (!isLocked) return null;

  async function unlock(input: Parameters<typeof command.run>[0], key: string) {
    await command.run(input, key);
    toast(text("unlock.done"));
  }

  return (
    <section className="section" aria-labelledby="unlock">
      <h2 id="unlock">{text("unlock.title")}</h2>
      <p className="soft prose">{text("unlock.lead", { email: person.email })}</p>
      <div className="card prose stack">
        {hasPassword && (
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
        <p>
          {text("unlock.noPassword")} <a href="/forgot-password">{text("unlock.byMail")}</a>
        </p>
        <div>
          <Button onPress={() => setAsking(true)}>{text("unlock.startOver")}</Button>
        </div>
      </div>
      <ConfirmDialog
        title={text("unlock.startOver")}
        isOpen={isAsking}
        isDanger
        onClose={() => setAsking(false)}
        confirmLabel={text("unlock.startOver")}
        cancelLabel={text("cancel")}
        onConfirm={(key) => unlock({ startsOver: true }, key)}
      >
        <p>{text("unlock.startOverText")}</p>
      </ConfirmDialog>
    </section>
  );
}
