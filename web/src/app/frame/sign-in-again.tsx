/** Lets people sign in again on top of the page when their session ends, so they lose nothing they typed. */

import { useEffect, useRef, useState } from "react";
import { Dialog } from "react-aria-components/Dialog";
import { Modal, ModalOverlay } from "react-aria-components/Modal";
import { read } from "../../client/client.ts";
import { refreshSession } from "../../client/data.ts";
import { countDrafts, onSignedOutElsewhere } from "../../client/drafts.ts";
import { askHereWhenSignedOut } from "../../client/session.ts";
import { lazyPart } from "../../shared/lazy-part.ts";
import { text } from "../../ui/text.ts";
import { useMe } from "./me.ts";

const SignIn = lazyPart(async () => (await import("../../features/identity/sessions/sign-in.tsx")).SignIn);

export function SignInAgain() {
  const { person } = useMe();
  const [isDue, setDue] = useState(false);
  const title = useRef("");

  useEffect(
    () =>
      askHereWhenSignedOut(() => {
        // Remember the page title, because the sign-in form changes it.
        setDue((wasDue) => {
          if (!wasDue) title.current = document.title;
          return true;
        });
      }),
    [],
  );
  useEffect(() => onSignedOutElsewhere(() => location.assign("/sign-in")), []);

  async function goOn() {
    const now = await read("identity.whoAmI", {});
    // A different person must not see anything from before, so the page reloads.
    if (now.person.id !== person.id) return location.assign("/");
    setDue(false);
    document.title = title.current;
    await refreshSession();
  }

  const count = isDue ? countDrafts() : 0;
  const lead = [
    text("signIn.again"),
    ...(count === 0 ? [] : [text("signIn.deletesDrafts", { count, name: person.name })]),
  ];
  return (
    <ModalOverlay className="gate-veil" isOpen={isDue} isDismissable={false} isKeyboardDismissDisabled>
      <Modal>
        <Dialog aria-label={text("signIn.again")}>
          <SignIn lead={lead.join(" ")} onSignedIn={() => void goOn()} />
        </Dialog>
      </Modal>
    </ModalOverlay>
  );
}
