/** The sign-in form. In a demo school, people can choose an account to fill it in. */
import { useEffect, useRef, useState } from "react";
import { command, read } from "../../../client/client.ts";
import type { School } from "../../../client/contract.ts";
import { nextAddress } from "../../../client/next-address.ts";
import { Gate } from "../../../shared/gate/gate.tsx";
import { lazyPart } from "../../../shared/lazy-part.ts";
import { Button } from "../../../ui/button.tsx";
import { TextField } from "../../../ui/forms/fields.tsx";
import type { FieldName } from "../../../ui/forms/form-for.ts";
import { PlainForm } from "../../../ui/forms/plain-form.tsx";
import { ErrorNotice, Notice } from "../../../ui/notice.tsx";
import { text } from "../../../ui/text.ts";
import type { SecondStepProps } from "../two-step/second-step.tsx";
import type { SignInOption } from "./sign-in-choices.tsx";

// `formFor` would exceed this page's size limit. These names only put the server's errors next to the right fields.
const names = { email: "email" as FieldName, password: "password" as FieldName };

/** Loaded when needed, because most people have no second step and the sign-in page should stay small. */
const SecondStep = lazyPart(async () => (await import("../two-step/second-step.tsx")).SecondStep);
const ProviderLinks = lazyPart(async () => (await import("./sign-in-choices.tsx")).ProviderLinks);
const DemoAccounts = lazyPart(async () => (await import("./sign-in-choices.tsx")).DemoAccounts);

/** Loaded after the page, so that the form appears sooner. */
const passkeySignIn = () => import("../passkeys/passkey-sign-in.ts");

/** Where the browser keeps the token by which the school recognizes this device. */
export const deviceKey = "lyceum-device";

export interface SignInProps {
  /** Why people need to sign in, if they didn't open this page themselves. */
  readonly lead?: string;
  /** What happens next. By default, people go to the page in the address. */
  readonly onSignedIn?: () => void;
  /** Asks for this account's own password or passkey, without single sign-on. */
  readonly onlyEmail?: string;
}

export function SignIn({ lead, onSignedIn, onlyEmail }: SignInProps) {
  const [school, setSchool] = useState<School | null>(null);
  const [error, setError] = useState<unknown>(null);
  const [email, setEmail] = useState(onlyEmail ?? "");
  const [password, setPassword] = useState("");
  const [options, setOptions] = useState<readonly SignInOption[]>([]);
  const [due, setDue] = useState<Pick<SecondStepProps, "step" | "challengeToken"> | null>(null);
  const [isByPasskey, setByPasskey] = useState(false);
  const title = text("signIn.title");
  const enter = useRef((deviceToken: string) => {
    localStorage.setItem(deviceKey, deviceToken);
    if (onSignedIn) onSignedIn();
    else location.assign(nextAddress(location.search));
  }).current;

  useEffect(() => {
    read("identity.getSchool", {}).then(setSchool, setError);
  }, []);
  useEffect(() => {
    // Passwords must work even if this fails.
    if (onlyEmail === undefined)
      read("sso.listSignInOptions", {}).then(
        ({ items }) => setOptions(items),
        () => {},
      );
  }, [onlyEmail]);
  useEffect(() => {
    document.title = school?.name ? `${title} · ${school.name}` : `${title} · Lyceum`;
  }, [school, title]);

  // Aborted when people press the button, because a device can only handle one request.
  const offer = useRef(new AbortController());
  useEffect(() => {
    passkeySignIn()
      .then(({ offerPasskey }) => offerPasskey(offer.current.signal))
      .then((deviceToken) => deviceToken !== null && enter(deviceToken), setError);
  }, [enter]);

  async function signInByPasskey() {
    offer.current.abort();
    setError(null);
    setByPasskey(true);
    try {
      const { signInWithPasskey } = await passkeySignIn();
      enter(await signInWithPasskey());
    } catch (failure) {
      setError(failure);
      setByPasskey(false);
    }
  }

  async function signIn(key: string) {
    const deviceToken = localStorage.getItem(deviceKey);
    const signedIn = await command(
      "identity.signIn",
      { email, password, ...(deviceToken === null ? {} : { deviceToken }) },
      key,
    );
    setPassword("");
    const { secondStep, challengeToken } = signedIn;
    if (secondStep !== null && challengeToken !== null) setDue({ step: secondStep, challengeToken });
    else enter(signedIn.deviceToken);
  }

  function fillIn(address: string) {
    setEmail(address);
    document.querySelector<HTMLInputElement>("input[type=password]")?.focus();
  }

  const next = onSignedIn ? `${location.pathname}${location.search}` : nextAddress(location.search);
  if (due !== null)
    return (
      <Gate school={school}>
        <SecondStep {...due} onSignedIn={enter} onAgain={() => setDue(null)} />
      </Gate>
    );
  return (
    <Gate school={school}>
      <h1>{school?.name ? text("signIn.welcome", { school: school.name }) : title}</h1>
      {lead !== undefined && <Notice title={lead} />}
      <ErrorNotice error={error} />
      {school !== null && !school.isSetUp && <Notice tone="warm">{text("signIn.notSetUp")}</Notice>}
      {school !== null && school.closedSince !== null && <Notice tone="warm">{text("signIn.closed")}</Notice>}
      {options.length > 0 && <ProviderLinks options={options} next={next} />}
      <PlainForm onSubmit={signIn}>
        {({ isPending }) => (
          <>
            <TextField
              name={names.email}
              isRequired
              label={text("signIn.account")}
              inputMode="email"
              autoComplete="username webauthn"
              value={email}
              onChange={setEmail}
            />
            <TextField
              name={names.password}
              onChange={setPassword}
              isRequired
              value={password}
              label={text("signIn.password")}
              type="password"
              autoComplete="current-password"
            />
            <Button type="submit" look={options.length === 0 ? "primary" : "plain"} isPending={isPending}>
              {text("signIn.title")}
            </Button>
          </>
        )}
      </PlainForm>
      {typeof PublicKeyCredential !== "undefined" && (
        <Button icon="key" isPending={isByPasskey} onPress={() => void signInByPasskey()}>
          {text("signIn.passkey")}
        </Button>
      )}
      <p>
        <a href="/forgot-password">{text("signIn.forgot")}</a>
      </p>
      {school?.isDemo === true ? (
        <DemoAccounts accounts={school.demoAccounts} onChoose={fillIn} />
      ) : (
        options.length === 0 && onlyEmail === undefined && <a href="/sign-up">{text("signIn.withCode")}</a>
      )}
    </Gate>
  );
}
