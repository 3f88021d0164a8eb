/** Where people come back from their provider. Most only pass through. Some have a second step, or an account to link. */
import { useEffect, useRef, useState } from "react";
import { CallError, command } from "../../../client/client.ts";
import type { CommandOutput } from "../../../client/contract.ts";
import { Gate } from "../../../shared/gate/gate.tsx";
import { PageTitle } from "../../../ui/elements.tsx";
import { ErrorNotice, Notice } from "../../../ui/notice.tsx";
import { text } from "../../../ui/text.ts";
import { deviceKey, SignIn } from "../../identity/sessions/sign-in.tsx";
import { SecondStep } from "../../identity/two-step/second-step.tsx";
import { forgetAttempt, keptAttempt } from "./kept-attempt.ts";
import { LinkByCode } from "./send-link-code.tsx";
import "../messages.ts";

export function FinishSignInPage() {
  const [attempt] = useState(keptAttempt);
  const [tokens] = useState({
    attemptToken: attempt?.attemptToken ?? "",
    resultToken: location.hash.slice(1),
  });
  const [answer, setAnswer] = useState<CommandOutput<"sso.finishSignIn"> | null>(null);
  const [error, setError] = useState<unknown>(null);
  const isComplete = attempt !== null && tokens.resultToken !== "";
  const next = attempt?.next ?? "/";
  const again = attempt?.isLink ? "/account" : `/sign-in?${new URLSearchParams({ next })}`;

  function leave(deviceToken?: string) {
    if (deviceToken !== undefined) localStorage.setItem(deviceKey, deviceToken);
    forgetAttempt();
    location.replace(next);
  }

  async function link() {
    await command("sso.linkAccount", tokens);
    leave();
  }

  async function signIn(emailCode?: string) {
    const deviceToken = localStorage.getItem(deviceKey);
    const finished = await command("sso.finishSignIn", {
      ...tokens,
      ...(emailCode === undefined ? {} : { emailCode }),
      ...(deviceToken === null ? {} : { deviceToken }),
    });
    if (finished.session === null) setAnswer(finished);
    else leave(finished.deviceToken);
  }

  // An attempt works once, so this must not run again.
  const hasBegun = useRef(false);
  useEffect(() => {
    if (hasBegun.current || !isComplete) return;
    hasBegun.current = true;
    (attempt.isLink ? link() : signIn()).catch(setError);
  });

  if (answer?.emailToProve && answer.proof === "email_code")
    return (
      <LinkByCode
        tokens={tokens}
        email={answer.emailToProve}
        providerName={attempt?.providerName ?? ""}
        againPath={again}
        onCode={signIn}
      />
    );
  if (answer?.emailToProve && answer.proof === "ask_admin")
    return (
      <Gate>
        <PageTitle title={text("sso.code.title")} />
        <p>
          {text("sso.needsInvitation", { email: answer.emailToProve, name: attempt?.providerName ?? "" })}
        </p>
        <p>
          <a href={again}>{text("sso.again")}</a>
        </p>
      </Gate>
    );
  if (error === null && answer?.emailToProve)
    return (
      <SignIn
        lead={text("sso.prove", { email: answer.emailToProve, name: attempt?.providerName ?? "" })}
        onlyEmail={answer.emailToProve}
        onSignedIn={() => void link().catch(setError)}
      />
    );
  if (answer?.secondStep && answer.challengeToken !== null)
    return (
      <Gate>
        <SecondStep
          step={answer.secondStep}
          challengeToken={answer.challengeToken}
          onSignedIn={leave}
          onAgain={() => location.replace(again)}
        />
      </Gate>
    );
  if (isComplete && error === null)
    return (
      <Gate>
        <PageTitle title={text("sso.finishing")} />
      </Gate>
    );
  const isRefusal = error instanceof CallError && !error.isPassing && error.status < 500;
  return (
    <Gate>
      <PageTitle title={text(attempt?.isLink ? "sso.notLinked" : "sso.notSignedIn")} />
      {error === null || isRefusal ? (
        <Notice tone="danger">
          <p>{isRefusal ? error.message : text("sso.ended")}</p>
        </Notice>
      ) : (
        <ErrorNotice error={error} />
      )}
      <a href={again} className="button" data-look="primary">
        {text("sso.again")}
      </a>
    </Gate>
  );
}
