/** The page that an AI assistant opens to connect. The instructor chooses its courses, and what it can read. */
import { useCallback, useEffect, useState } from "react";
import { CallError, command } from "../../../client/client.ts";
import type { CommandOutput } from "../../../client/contract.ts";
import { Gate } from "../../../shared/gate/gate.tsx";
import { Button } from "../../../ui/button.tsx";
import { PageTitle } from "../../../ui/elements.tsx";
import { Checkbox } from "../../../ui/forms/choices.tsx";
import { PlainForm } from "../../../ui/forms/plain-form.tsx";
import { ErrorNotice, Notice } from "../../../ui/notice.tsx";
import { text } from "../../../ui/text.ts";
import { SignIn } from "../sessions/sign-in.tsx";
import "../messages.ts";

type Assistant = CommandOutput<"identity.checkAssistant">;

const parameter = (name: string) => new URLSearchParams(location.search).get(name);

function requestOfAddress() {
  const resource = parameter("resource");
  return {
    clientId: parameter("client_id") ?? "",
    redirectUri: parameter("redirect_uri") ?? "",
    ...(resource !== null && { resource }),
  };
}

export function AuthorizeAssistantPage() {
  const isValid = parameter("response_type") === "code" && parameter("code_challenge_method") === "S256";
  const [assistant, setAssistant] = useState<Assistant | null>(null);
  const [error, setError] = useState<unknown>(null);
  const load = useCallback(() => {
    setError(null);
    command("identity.checkAssistant", requestOfAddress()).then(setAssistant, setError);
  }, []);
  useEffect(() => (isValid ? load() : undefined), [isValid, load]);

  if (error instanceof CallError && error.status === 401)
    return <SignIn lead={text("assistant.signInFirst")} onSignedIn={load} />;
  return (
    <Gate>
      <PageTitle title={text("assistant.title")} />
      <ErrorNotice error={error} />
      {!isValid && <Notice tone="danger">{text("assistant.invalid")}</Notice>}
      {assistant !== null && <Choices assistant={assistant} />}
    </Gate>
  );
}

/** Only shown once the server has checked the address that it leads back to. */
function Choices({ assistant: { name, host, issuer, courses } }: { readonly assistant: Assistant }) {
  const [courseIds, setCourseIds] = useState<string[]>([]);
  const [readsUnpublished, setReadsUnpublished] = useState(false);
  const [readsExams, setReadsExams] = useState(false);
  const request = requestOfAddress();

  function answer(result: Readonly<Record<string, string>>) {
    const url = new URL(request.redirectUri);
    for (const [key, value] of Object.entries({ ...result, state: parameter("state"), iss: issuer }))
      if (value !== null) url.searchParams.set(key, value);
    location.replace(url);
  }
  async function connect() {
    const codeChallenge = parameter("code_challenge") ?? "";
    const input = { ...request, codeChallenge, courseIds, readsUnpublished, readsExams };
    answer({ code: (await command("identity.authorizeAssistant", input)).code });
  }
  return (
    <PlainForm onSubmit={connect}>
      {({ isPending }) => (
        <>
          <p>{text("assistant.lead", { name })}</p>
          <Notice tone="warm">
            {host === null ? text("assistant.toComputer") : text("assistant.toHost", { host })}
          </Notice>
          <fieldset className="bare stack-tight">
            <legend className="field-label">{text("assistant.courses")}</legend>
            {courses.map(({ id, code, title, term }) => (
              <Checkbox
                key={id}
                isSelected={courseIds.includes(id)}
                onChange={(isChosen) =>
                  setCourseIds(isChosen ? [...courseIds, id] : courseIds.filter((each) => each !== id))
                }
              >
                {code} {title} · {term}
              </Checkbox>
            ))}
          </fieldset>
          <fieldset className="bare stack-tight">
            <legend className="field-label">{text("assistant.alsoReads")}</legend>
            <Checkbox isSelected={readsUnpublished} onChange={setReadsUnpublished}>
              {text("assistant.unpublished")}
            </Checkbox>
            <Checkbox isSelected={readsExams} onChange={setReadsExams}>
              {text("assistant.exams")}
            </Checkbox>
          </fieldset>
          <p className="faint">{text("assistant.provider")}</p>
          <Button type="submit" look="primary" isPending={isPending}>
            {text("assistant.connect")}
          </Button>
          <Button onPress={() => answer({ error: "access_denied" })}>{text("cancel")}</Button>
        </>
      )}
    </PlainForm>
  );
}
