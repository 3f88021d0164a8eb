/** Asks for the password before a change to sign-in. People without one confirm by signing in again instead. */
import { useRead } from "../../../client/data.ts";
import { TextField } from "../../../ui/forms/fields.tsx";
import type { FieldProps } from "../../../ui/forms/form-for.ts";
import { text } from "../../../ui/text.ts";
import "../messages.ts";

/** Whether the person has a password. Most people do, so it's true while the answer loads. */
export function useHasPassword(): boolean {
  return useRead("identity.listExternalIdentities", {}).data?.hasPassword ?? true;
}

export function CurrentPassword(props: FieldProps & { readonly label: string }) {
  if (useHasPassword())
    return <TextField {...props} type="password" autoComplete="current-password" isRequired />;
  return (
    <p className="soft">
      {text("changePassword.recentSignIn")}{" "}
      <a href="/sign-in?next=%2Faccount">{text("changePassword.signInAgain")}</a>
    </p>
  );
}
