/** Two-step sign-in on the account page. */
import { useState } from "react";
import { Loaded } from "../../../app/frame/loaded.tsx";
import type { CommandOutput } from "../../../client/contract.ts";
import { useCommand, useRead } from "../../../client/data.ts";
import { Button } from "../../../ui/button.tsx";
import { Dialog } from "../../../ui/dialog.tsx";
import { DateTime } from "../../../ui/elements.tsx";
import { TextField } from "../../../ui/forms/fields.tsx";
import { Form } from "../../../ui/forms/form.tsx";
import { formFor } from "../../../ui/forms/form-for.ts";
import { text } from "../../../ui/text.ts";
import { toast } from "../../../ui/toast.tsx";
import { CurrentPassword } from "../passwords/current-password.tsx";
import { RecoveryCodes } from "./recovery-codes.tsx";
import { TotpSecret } from "./second-step.tsx";
import "./second-step-messages.ts";

const codeForm = formFor("identity.confirmTotp", ["code"]);
const passwordForm = formFor("identity.beginTotp", ["currentPassword"]);

type Asking = "setUp" | "remove" | "renew";

export function TwoStepSection() {
  const methods = useRead("identity.getSignInMethods", {});
  const [asking, setAsking] = useState<Asking | null>(null);
  return (
    <section className="section" aria-labelledby="two-step">
      <h2 id="two-step">{text("twoStep.title")}</h2>
      <Loaded of={methods}>
        {({ isTwoStep, isRequired, totpSince, recoveryCodesLeft }) => (
          <div className="card stack prose">
            <p>{isTwoStep ? text("twoStep.on", { count: recoveryCodesLeft }) : text("twoStep.off")}</p>
            {isRequired && <p className="soft">{text("twoStep.required")}</p>}
            {totpSince !== null && (
              <p className="faint">
                {text("twoStep.appSince")} <DateTime at={totpSince} dateOnly />
              </p>
            )}
            <div className="row">
              <Button icon="key" onPress={() => setAsking("setUp")}>
                {text(totpSince === null ? "twoStep.setUp" : "twoStep.replace")}
              </Button>
              {isTwoStep && <Button onPress={() => setAsking("renew")}>{text("twoStep.renew")}</Button>}
              {totpSince !== null && (
                <Button onPress={() => setAsking("remove")}>{text("twoStep.remove")}</Button>
              )}
            </div>
          </div>
        )}
      </Loaded>
      {asking === "setUp" && <SetUpDialog onClose={() => setAsking(null)} />}
      {asking === "renew" && <RenewDialog onClose={() => setAsking(null)} />}
      {asking === "remove" && <RemoveDialog onClose={() => setAsking(null)} />}
    </section>
  );
}

interface StepProps {
  readonly onClose: () => void;
}

function SetUpDialog({ onClose }: StepProps) {
  const begin = useCommand("identity.beginTotp");
  const [begun, setBegun] = useState<CommandOutput<"identity.beginTotp"> | null>(null);
  const [codes, setCodes] = useState<readonly string[] | null>(null);

  return (
    <Dialog title={text(codes === null ? "twoStep.setUp" : "recovery.title")} isOpen onClose={onClose}>
      {codes !== null ? (
        <RecoveryCodes codes={codes} onDone={onClose} />
      ) : begun === null ? (
        <PasswordForm
          lead={text("twoStep.passwordLead")}
          action={text("twoStep.next")}
          onPassword={async (currentPassword, key) => setBegun(await begin.run({ currentPassword }, key))}
        />
      ) : (
        <div className="stack">
          <p>{text("twoStep.scanLead")}</p>
          <TotpSecret uri={begun.uri} secret={begun.secret} />
          <Form
            form={codeForm}
            draft={null}
            given={{ enrollmentId: begun.enrollmentId }}
            onDone={({ recoveryCodes }) => {
              setCodes(recoveryCodes);
              toast(text("twoStep.isOn"));
            }}
          >
            {({ isPending }) => (
              <>
                <TextField
                  {...codeForm.field("code")}
                  label={text("secondStep.firstCode")}
                  autoComplete="one-time-code"
                  inputMode="numeric"
                  isCode
                />
                <Button type="submit" look="primary" isPending={isPending}>
                  {text("secondStep.confirm")}
                </Button>
              </>
            )}
          </Form>
        </div>
      )}
    </Dialog>
  );
}

function RenewDialog({ onClose }: StepProps) {
  const renew = useCommand("identity.renewRecoveryCodes");
  const [codes, setCodes] = useState<readonly string[] | null>(null);
  return (
    <Dialog title={text("twoStep.renew")} isOpen onClose={onClose}>
      {codes === null ? (
        <PasswordForm
          lead={text("twoStep.renewLead")}
          action={text("twoStep.renew")}
          onPassword={async (currentPassword, key) =>
            setCodes((await renew.run({ currentPassword }, key)).recoveryCodes)
          }
        />
      ) : (
        <RecoveryCodes codes={codes} onDone={onClose} />
      )}
    </Dialog>
  );
}

function RemoveDialog({ onClose }: StepProps) {
  const remove = useCommand("identity.removeTotp");
  return (
    <Dialog title={text("twoStep.remove")} isOpen onClose={onClose}>
      <PasswordForm
        lead={text("twoStep.removeLead")}
        action={text("twoStep.remove")}
        onPassword={async (currentPassword, key) => {
          await remove.run({ currentPassword }, key);
          toast(text("twoStep.removed"));
          onClose();
        }}
      />
    </Dialog>
  );
}

interface PasswordFormProps {
  readonly lead: string;
  readonly action: string;
  readonly onPassword: (password: string, key: string) => Promise<void>;
}

function PasswordForm({ lead, action, onPassword }: PasswordFormProps) {
  return (
    <Form
      form={passwordForm}
      draft={null}
      refusals={{ wrong_password: "currentPassword" }}
      onSubmit={({ currentPassword }, key) => onPassword(currentPassword, key)}
    >
      {({ isPending }) => (
        <>
          <p>{lead}</p>
          <CurrentPassword {...passwordForm.field("currentPassword")} label={text("signIn.password")} />
          <Button type="submit" look="primary" isPending={isPending}>
            {action}
          </Button>
        </>
      )}
    </Form>
  );
}
