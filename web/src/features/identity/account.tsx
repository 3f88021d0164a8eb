/** The person's own account. */

import { useState } from "react";
import { useMe } from "../../app/frame/me.ts";
import { countDrafts } from "../../client/drafts.ts";
import { DeviceSection } from "../../client/offline/account-section.tsx";
import { signOut } from "../../client/offline/forget.ts";
import { groupEntries, isUnsent, useOutbox } from "../../client/offline/outbox/outbox.ts";
import { Button } from "../../ui/button.tsx";
import { ConfirmDialog } from "../../ui/dialog.tsx";
import { Avatar, Badge, DateTime, PageHead } from "../../ui/elements.tsx";
import { Select } from "../../ui/forms/choices.tsx";
import { ErrorNotice } from "../../ui/notice.tsx";
import { chooseScheme, type Scheme, scheme } from "../../ui/scheme.ts";
import { text } from "../../ui/text.ts";
import { PrivacySection } from "../consent/privacy-links.tsx";
import { ObserversSection } from "../observers/get-observers.tsx";
import { AccessTokensSection } from "./access-tokens/access-tokens.tsx";
import { LinkedAccountsSection } from "./external/list-external-identities.tsx";
import { ChangePasswordSection } from "./passwords/change-password.tsx";
import { LanguageChoice } from "./people/set-language.tsx";
import { OwnDataSection } from "./personal-data/export-person.tsx";
import { OwnSignInSection } from "./trust/require-own-sign-in.tsx";
import { UnlockSection } from "./trust/unlock-private-data.tsx";
import "./messages.ts";
import { PasskeysSection } from "./passkeys/passkeys-section.tsx";
import { PreferredNameForm } from "./people/set-preferred-name.tsx";
import { TimeZoneChoice } from "./people/set-time-zone.tsx";
import { SessionsSection } from "./sessions/list-sessions.tsx";
import { TwoStepSection } from "./two-step/two-step-section.tsx";
import { UploadsSection } from "./uploads/list-uploads.tsx";

export function AccountPage() {
  return (
    <>
      <PageHead title={text("account.title")} actions={<SignOut />} />
      <UnlockSection />
      <Profile />
      <DeviceSection />
      <SessionsSection />
      <UploadsSection />
      <LinkedAccountsSection />
      <TwoStepSection />
      <PasskeysSection />
      <ChangePasswordSection />
      <OwnSignInSection />
      <ObserversSection />
      <AccessTokensSection />
      <PrivacySection />
      <OwnDataSection />
    </>
  );
}

function Profile() {
  const { person, roles } = useMe();
  return (
    <section className="section" aria-labelledby="profile">
      <h2 id="profile" className="visually-hidden">
        {text("account.profile")}
      </h2>
      <div className="card stack">
        <div className="row">
          <Avatar name={person.name} />
          <div className="grow account-name">
            <p className="item-title">{person.name}</p>
            <p className="soft">{person.email}</p>
          </div>
          {roles.map((role) => (
            <Badge key={role} tone="accent">
              {text(`role.${role}`)}
            </Badge>
          ))}
        </div>
        <p className="faint">
          {text("account.since")} <DateTime at={person.addedAt} dateOnly />. {text("account.changeHint")}
        </p>
        <div className="stack" style={{ maxInlineSize: "24rem" }}>
          <PreferredNameForm />
          <LanguageChoice />
          <TimeZoneChoice />
          <SchemeChoice />
        </div>
      </div>
    </section>
  );
}

const schemes: readonly Scheme[] = ["system", "light", "dark"];

function SchemeChoice() {
  const [chosen, setChosen] = useState(scheme);
  return (
    <Select
      label={text("account.scheme")}
      options={schemes.map((value) => ({ value, label: text(`account.scheme.${value}`) }))}
      value={chosen}
      onChange={(next) => {
        chooseScheme(next);
        setChosen(next);
      }}
    />
  );
}

function SignOut() {
  const [isPending, setPending] = useState(false);
  const [error, setError] = useState<unknown>(null);
  const [isAsking, setAsking] = useState(false);
  const unsent = groupEntries(useOutbox().filter(isUnsent)).length;

  function press() {
    if (unsent + countDrafts() > 0) return setAsking(true);
    setPending(true);
    setError(null);
    signOut().catch((failure: unknown) => {
      setError(failure);
      setPending(false);
    });
  }

  return (
    <>
      <ErrorNotice error={error} />
      <Button icon="out" isPending={isPending} onPress={press}>
        {text("account.signOut")}
      </Button>
      <ConfirmDialog
        title={text(unsent > 0 ? "account.signOutUnsentTitle" : "account.signOutTitle")}
        isOpen={isAsking}
        onClose={() => setAsking(false)}
        confirmLabel={text("account.signOut")}
        cancelLabel={text("cancel")}
        onConfirm={signOut}
      >
        {unsent > 0 && <p>{text("account.signOutUnsent", { count: unsent })}</p>}
        {countDrafts() > 0 && <p>{text("account.signOutDrafts", { count: countDrafts() })}</p>}
      </ConfirmDialog>
    </>
  );
}
