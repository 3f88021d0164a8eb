import { TextField } from "../../../ui/forms/fields.tsx";
import { formFor } from "../../../ui/forms/form-for.ts";
import { text } from "../../../ui/text.ts";

export const directoryForm = formFor("sso.beginSignIn", ["username", "password"]);

/** The user name and password that a directory checks. */
export function DirectoryFields() {
  return (
    <>
      <TextField
        {...directoryForm.field("username")}
        label={text("sso.username")}
        autoComplete="username"
        isKept={false}
      />
      <TextField
        {...directoryForm.field("password")}
        label={text("signIn.password")}
        type="password"
        autoComplete="current-password"
      />
    </>
  );
}
