/** The second step of signing in: a code, or setting up an app if the school requires it. */
import { useEffect, useState } from "react";
import { command } from "../../../client/client.ts";
import type { CommandOutput } from "../../../client/contract.ts";
import { CopyField } from "../../../shared/copy-field.tsx";
import { Button } from "../../../ui/button.tsx";
import { TextField } from "../../../ui/forms/fields.tsx";
import { formFor } from "../../../ui/forms/form-for.ts";
import { PlainForm } from "../../../ui/forms/plain-form.tsx";
import { ErrorNotice } from "../../../ui/notice.tsx";
import { text } from "../../../ui/text.ts";
import { answerWithPasskey } from "../passkeys/passkeys.ts";
import { RecoveryCodes } from "./recovery-codes.tsx";
import { TotpQr } from "./totp-qr.tsx";
import "./second-step-messages.ts";
import "./second-step.css";

const form = formFor("identity.completeSignIn", ["code"]);

type SignedIn = CommandOutput<"identity.signIn">;

export interface SecondStepProps {
  readonly challengeToken: string;
  readonly step: NonNullable<SignedIn["secondStep"]>;
  readonly onSignedIn: (deviceToken: string) => void;
  readonly onAgain: () => void;
}

export function SecondStep({ challengeToken, step, onSignedIn, onAgain }: SecondStepProps) {
  const [codes, setCodes] = useState<{
    readonly list: readonly string[];
    readonly deviceToken: string;
  } | null>(null);

  const [code, setCode] = useState("");
  const [isAnswering, setAnswering] = useState(false);
  const [error, setError] = useState<unknown>(null);
  const { passkey: request } = step;

  async function complete(key: string) {
    const done = await command("identity.completeSignIn", { challengeToken, code }, key);
    if (done.recoveryCodes === null) onSignedIn(done.deviceToken);
    else setCodes({ list: done.recoveryCodes, deviceToken: done.deviceToken });
  }

  async function answer(asking: NonNullable<typeof request>) {
    setAnswering(true);
    setError(null);
    try {
      const passkey = await answerWithPasskey(asking, { alone: false });
      onSignedIn((await command("identity.completeSignIn", { challengeToken, passkey })).deviceToken);
    } catch (failure) {
      setError(failure);
      setAnswering(false);
    }
  }

  if (codes !== null)
    return (
      <>
        <h1>{text("recovery.title")}</h1>
        <RecoveryCodes codes={codes.list} onDone={() => onSignedIn(codes.deviceToken)} />
      </>
    );
  const lead = step.methods.includes("totp") ? "secondStep.codeLead" : "secondStep.recoveryLead";
  return (
    <>
      <h1>{text(step.mustEnroll ? "secondStep.enrollTitle" : "secondStep.title")}</h1>
      <ErrorNotice error={error} />
      {request !== null && (
        <Button look="primary" icon="key" isPending={isAnswering} onPress={() => void answer(request)}>
          {text("secondStep.passkey")}
        </Button>
      )}
      {step.mustEnroll ? <RequiredEnrollment challengeToken={challengeToken} /> : <p>{text(lead)}</p>}
      <PlainForm onSubmit={complete}>
        {({ isPending }) => (
          <>
            <TextField
              {...form.field("code")}
              label={text(step.mustEnroll ? "secondStep.firstCode" : "secondStep.code")}
              {...(step.mustEnroll ? {} : { hint: text("secondStep.codeHint") })}
              value={code}
              onChange={setCode}
              autoComplete="one-time-code"
              isCode
              autoFocus
            />
            <Button type="submit" look="primary" isPending={isPending}>
              {text(step.mustEnroll ? "secondStep.confirm" : "signIn.title")}
            </Button>
          </>
        )}
      </PlainForm>
      {!step.mustEnroll && <p className="soft">{text("secondStep.lost")}</p>}
      <div>
        <Button look="quiet" onPress={onAgain}>
          {text("secondStep.again")}
        </Button>
      </div>
    </>
  );
}

/** Creates a new secret, once, and shows it. */
function RequiredEnrollment({ challengeToken }: { readonly challengeToken: string }) {
  const [key] = useState(() => crypto.randomUUID());
  const [begun, setBegun] = useState<CommandOutput<"identity.beginRequiredTotp"> | null>(null);
  const [error, setError] = useState<unknown>(null);
  useEffect(() => {
    command("identity.beginRequiredTotp", { challengeToken }, key).then(setBegun, setError);
  }, [challengeToken, key]);
  return (
    <>
      <p>{text("secondStep.enrollLead")}</p>
      <ErrorNotice error={error} />
      {begun !== null && <TotpSecret uri={begun.uri} secret={begun.secret} />}
    </>
  );
}

/** The QR code for the app, and the secret as text. */
export function TotpSecret({ uri, secret }: { readonly uri: string; readonly secret: string }) {
  return (
    <div className="stack">
      <TotpQr uri={uri} label={text("secondStep.qr")} />
      <CopyField label={text("secondStep.secret")} value={secret} action={text("secondStep.copySecret")} />
    </div>
  );
}
