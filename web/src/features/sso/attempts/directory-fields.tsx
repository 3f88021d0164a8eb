import { TextField } from "../../../ui/forms/fields.tsx";
import { text } from "../../../ui/text.ts";

/** The user name and password that a directory checks. */
export function DirectoryFields() {
  return (
    <>
      <TextField
        label={text("sso.username")}
        name="username"
        autoComplete="username"
        isKept={false}
        isRequired
      />
      <TextField
        label={text("signIn.password")}
        name="password"
        type="password"
        autoComplete="current-password"
        isRequired
      />
    </>
  );
}
