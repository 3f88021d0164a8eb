/** The page that `lyceum sign-in --browser` opens. It sends a code to the command line on this computer. */
import { useCallback, useEffect, useState } from "react";
import { CallError, command, read } from "../../../client/client.ts";
import { Gate } from "../../../shared/gate/gate.tsx";
import { Button } from "../../../ui/button.tsx";
import { PageTitle } from "../../../ui/elements.tsx";
import { PlainForm } from "../../../ui/forms/plain-form.tsx";
import { ErrorNotice, Notice } from "../../../ui/notice.tsx";
import { text } from "../../../ui/text.ts";
import { SignIn } from "../sessions/sign-in.tsx";
import "../messages.ts";

/**
 * The only redirect addresses allowed. The server checks this when it issues a code, but a refusal skips the server and mustn't
 * lead to another site either.
 */
const thisComputer = /^http:\/\/127\.0\.0\.1:\d{1,5}\/callback$/;

export function AuthorizeCliPage() {
  const query = new URLSearchParams(location.search);
  const redirectUri = query.get("redirect_uri") ?? "";
  const isValid =
    query.get("client_id") === "lyceum-cli" &&
    query.get("response_type") === "code" &&
    query.get("code_challenge_method") === "S256" &&
    thisComputer.test(redirectUri);
  const [email, setEmail] = useState<string | null>(null);
  const [error, setError] = useState<unknown>(null);

  const load = useCallback(() => {
    setError(null);
    read("identity.whoAmI", {}).then(({ person }) => setEmail(person.email), setError);
  }, []);
  useEffect(() => (isValid ? load() : undefined), [isValid, load]);

  function answer(result: Readonly<Record<string, string>>) {
    location.replace(
      `${redirectUri}?${new URLSearchParams({ ...result, state: query.get("state") ?? "", iss: location.origin })}`,
    );
  }

  async function allow() {
    const input = { redirectUri, codeChallenge: query.get("code_challenge") ?? "" };
    await command("identity.authorizeCli", input).then(({ code }) => answer({ code }), setError);
  }

  if (error instanceof CallError && (error.status === 401 || error.code === "sign_in_again"))
    return <SignIn lead={text("cli.signInFirst")} onSignedIn={load} />;
  return (
    <Gate>
      <PageTitle title={text("cli.title")} />
      <ErrorNotice error={error} />
      {!isValid && <Notice tone="danger">{text("cli.invalid")}</Notice>}
      {email !== null && (
        <PlainForm onSubmit={allow}>
          {({ isPending }) => (
            <>
              <p>{text("cli.lead", { email })}</p>
              <Notice tone="warm">{text("cli.warning")}</Notice>
              <Button type="submit" look="primary" isPending={isPending}>
                {text("cli.allow")}
              </Button>
              <Button onPress={() => answer({ error: "access_denied" })}>{text("cancel")}</Button>
            </>
          )}
        </PlainForm>
      )}
    </Gate>
  );
}
