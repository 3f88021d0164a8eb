/** Sends people to their provider, or asks for their directory password. `?link` links an account instead. */
import { useCallback, useEffect, useState } from "react";
import { CallError, command, read } from "../../../client/client.ts";
import type { ReadOutput } from "../../../client/contract.ts";
import { nextAddress } from "../../../client/next-address.ts";
import { Gate } from "../../../shared/gate/gate.tsx";
import { Button } from "../../../ui/button.tsx";
import { PageTitle } from "../../../ui/elements.tsx";
import { Form } from "../../../ui/forms/form.tsx";
import type { ValuesOf } from "../../../ui/forms/form-for.ts";
import { ErrorNotice, Notice } from "../../../ui/notice.tsx";
import { text } from "../../../ui/text.ts";
import { deviceKey, SignIn } from "../../identity/sessions/sign-in.tsx";
import { DirectoryFields, directoryForm } from "./directory-fields.tsx";
import { keepAttempt } from "./kept-attempt.ts";
import "../../../shared/gate/gate-messages.ts";
import "../messages.ts";

type Option = ReadOutput<"sso.listSignInOptions">["items"][number];

export function BeginAttemptPage() {
  const query = new URLSearchParams(location.search);
  const [providerId, isLink] = [query.get("provider"), query.has("link")];
  const [option, setOption] = useState<Option | null | undefined>(undefined);
  const [error, setError] = useState<unknown>(null);
  const [mustSignIn, setMustSignIn] = useState(false);

  const load = useCallback(async () => {
    const { items } = await read("sso.listSignInOptions", {});
    const found = items.find((each) => each.providerId === providerId) ?? null;
    setOption(found);
    // Linking waits for a button, because another site can open this page.
    if (found !== null && !found.asksPassword && !isLink) await begin(found, false, {});
  }, [providerId, isLink]);
  useEffect(() => void load().catch(setError), [load]);

  async function submit(chosen: Option, fields: ValuesOf<typeof directoryForm>) {
    try {
      await begin(chosen, isLink, fields);
    } catch (failure) {
      const isStale =
        failure instanceof CallError && ["sign_in_again", "unauthenticated"].includes(failure.code);
      if (isLink && isStale) setMustSignIn(true);
      else throw failure;
    }
  }

  if (mustSignIn) return <SignIn lead={text("sso.confirmFirst")} onSignedIn={() => setMustSignIn(false)} />;
  const name = option?.name;
  return (
    <Gate>
      <PageTitle
        title={
          name === undefined ? text("signIn.title") : text(isLink ? "sso.linkTitle" : "signIn.with", { name })
        }
      />
      <ErrorNotice error={error} onRetry={() => location.reload()} />
      {option === null && <Notice tone="warm">{text("sso.unavailable")}</Notice>}
      {option && (option.asksPassword || isLink) ? (
        <Form draft={null} form={directoryForm} onSubmit={(fields) => submit(option, fields)}>
          {({ isPending }) => (
            <>
              {isLink && <p>{text("sso.linkLead", { name: option.name })}</p>}
              {option.asksPassword && <DirectoryFields />}
              <Button type="submit" look="primary" isPending={isPending}>
                {text(isLink ? "sso.link" : "signIn.title")}
              </Button>
            </>
          )}
        </Form>
      ) : (
        option !== null && error === null && <p role="status">{text("sso.opening")}</p>
      )}
      <p>
        <a href={isLink ? "/account" : `/sign-in${location.search}`}>
          {text(isLink ? "cancel" : "sso.otherWay")}
        </a>
      </p>
    </Gate>
  );
}

async function begin(option: Option, isLink: boolean, fields: ValuesOf<typeof directoryForm>): Promise<void> {
  const deviceToken = localStorage.getItem(deviceKey);
  const input = {
    providerId: option.providerId,
    ...fields,
    ...(deviceToken === null ? {} : { deviceToken }),
  };
  const { url, attemptToken, resultToken } = await command(
    isLink ? "sso.beginLink" : "sso.beginSignIn",
    input,
  );
  const next = isLink ? "/account" : nextAddress(location.search);
  keepAttempt({ attemptToken, providerName: option.name, isLink, next });
  // Replaces this page, or the Back button would only lead to the provider again.
  location.replace(url ?? `/sso/finish#${resultToken}`);
}
