/** What people see while a restored school is still closed, and how admins open it. */

import { useState } from "react";
import { releaseDevice } from "../../client/offline/device.ts";
import { beginSignOut, finishSignOut } from "../../client/sign-out.ts";
import { Gate } from "../../shared/gate/gate.tsx";
import { Button } from "../../ui/button.tsx";
import { DateTime } from "../../ui/elements.tsx";
import { ErrorNotice } from "../../ui/notice.tsx";
import { text } from "../../ui/text.ts";
import { OpenSchool } from "./open-school.tsx";

/** The only page for everyone except admins. */
export function ClosedSchool() {
  const [error, setError] = useState<unknown>(null);

  async function signOut() {
    try {
      beginSignOut();
      // This page can't warn about unsent work, so the work stays on the device, hidden until the person signs in again.
      await releaseDevice().catch(() => {});
      await finishSignOut();
      location.assign("/sign-in");
    } catch (failure) {
      setError(failure);
    }
  }

  return (
    <Gate>
      <h1>{text("closed.title")}</h1>
      <p>{text("closed.why")}</p>
      <ErrorNotice error={error} />
      <Button onPress={() => void signOut()}>{text("closed.signOut")}</Button>
    </Gate>
  );
}

export function ClosedBanner({ closedSince }: { readonly closedSince: number }) {
  const [isOpening, setOpening] = useState(false);
  return (
    <section className="connection" aria-label={text("closed.title")}>
      <div className="row" style={{ justifyContent: "center" }}>
        <span>
          {text("closed.banner")} <DateTime at={closedSince} />
        </span>
        <Button onPress={() => setOpening(true)}>{text("closed.open")}</Button>
      </div>
      {isOpening && <OpenSchool onClose={() => setOpening(false)} />}
    </section>
  );
}
