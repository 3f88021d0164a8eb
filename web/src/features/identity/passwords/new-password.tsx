/** A field for a new password that shows how strong it is. */
import { use, useState } from "react";
import { Button } from "../../../ui/button.tsx";
import { TextField } from "../../../ui/forms/fields.tsx";
import { FieldErrorsContext } from "../../../ui/forms/plain-form.tsx";
import { text } from "../../../ui/text.ts";
import "../../../shared/gate/gate-messages.ts";
import type { FieldProps } from "../../../ui/forms/form-for.ts";
import { passwordLengthMin, strengthOf } from "./password-strength.ts";

export interface NewPasswordProps extends FieldProps {
  readonly label: string;
  /** The email address, which can't be the password. */
  readonly email: string;
}

const refusals = {
  short: "password.refuseShort",
  monotonous: "password.refuseMonotonous",
  ownEmail: "password.refuseOwnEmail",
} as const;
const tones = {
  short: undefined,
  monotonous: "danger",
  ownEmail: "danger",
  fair: "warm",
  good: "good",
  strong: "good",
} as const;

export function NewPassword({ email, ...field }: NewPasswordProps) {
  const [password, setPassword] = useState("");
  const [isShown, setShown] = useState(false);
  const strength = strengthOf(password, email);
  // Only the server knows the common passwords, so its word replaces the rating.
  const isRefused = field.name in use(FieldErrorsContext);

  function problemOf(value: string): string | null {
    const found = strengthOf(value, email);
    return found in refusals ? text(refusals[found as keyof typeof refusals]) : null;
  }

  return (
    <div className="stack-tight">
      <TextField
        {...field}
        type={isShown ? "text" : "password"}
        autoComplete="new-password"
        autoCorrect="off"
        spellCheck="false"
        hint={text("password.advice")}
        value={password}
        onChange={setPassword}
        validate={problemOf}
      />
      <div className="row row-apart">
        <span role="status">
          {password !== "" && !isRefused && (
            <span className="badge" {...(tones[strength] ? { "data-tone": tones[strength] } : {})}>
              {text(`password.${strength}`, { count: passwordLengthMin - [...password].length })}
            </span>
          )}
        </span>
        <Button look="quiet" onPress={() => setShown(!isShown)}>
          {text(isShown ? "password.hide" : "password.show")}
        </Button>
      </div>
    </div>
  );
}
