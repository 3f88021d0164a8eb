/** Takes the place of the sign-in page while the school can't be reached. */
import { useEffect } from "react";
import { Gate } from "../../shared/gate/gate.tsx";
import { text } from "../../ui/text.ts";
import { readOnce } from "../client.ts";
import { isSignOutPending } from "../sign-out.ts";
import "./messages.ts";

const retryMs = 5_000;

export function SignedOut() {
  const title = text("signedOut.title");
  useEffect(() => {
    document.title = `${title} · Lyceum`;
  }, [title]);
  useEffect(openSignInOnceOnline, []);
  return (
    <Gate school={null}>
      <h1>{title}</h1>
      {isSignOutPending() && <p>{text("signedOut.wiped")}</p>}
      <p className="soft">{text("signedOut.waiting")}</p>
    </Gate>
  );
}

/** Opens the sign-in page, which also finishes the sign-out, once the school can be reached. Returns a function that stops waiting. */
function openSignInOnceOnline(): () => void {
  const waiting = new AbortController();
  const { signal } = waiting;
  function stop() {
    clearInterval(timer);
    waiting.abort();
  }
  async function check() {
    const isOnline = await readOnce("identity.getSchool", {}, signal).then(Boolean, () => false);
    if (!isOnline || signal.aborted) return;
    stop();
    location.replace(location.pathname === "/sign-in" ? `/sign-in${location.search}` : "/sign-in");
  }
  const timer = setInterval(() => void check(), retryMs);
  addEventListener("online", () => void check(), { signal });
  return stop;
}
