/** Keeps private data from the people who run the provider or LMS that a person signs in with. */
import { useMe } from "../../../app/frame/me.ts";
import { useRead } from "../../../client/data.ts";
import { FormDialogButton } from "../../../shared/form-dialog.tsx";
import { formFor } from "../../../ui/forms/form-for.ts";
import { text } from "../../../ui/text.ts";
import { CurrentPassword } from "../passwords/current-password.tsx";

const form = formFor("identity.requireOwnSignIn", ["currentPassword"]);

export function OwnSignInSection() {
  const { isLocked } = useMe();
  const isOn = useRead("identity.getSignInMethods", {}).data?.requiresOwnSignIn;
  if (isLocked || isOn === undefined) return null;
  const action = text(isOn ? "ownSignIn.turnOff" : "ownSignIn.turnOn");
  return (
    <section className="section" aria-labelledby="own-sign-in">
      <h2 id="own-sign-in">{text("ownSignIn.title")}</h2>
      <p className="soft prose">{text(isOn ? "ownSignIn.on" : "ownSignIn.off")}</p>
      <div>
        <FormDialogButton
          form={form}
          given={{ isRequired: !isOn }}
          title={action}
          submitLabel={action}
          draft={null}
          refusals={{ wrong_password: "currentPassword" }}
        >
          {!isOn && <p>{text("ownSignIn.warning")}</p>}
          <CurrentPassword {...form.field("currentPassword")} label={text("unlock.password")} />
        </FormDialogButton>
      </div>
    </section>
  );
}
