/** Turns push notifications on or off for this device. */
import { useState } from "react";
import { useMe } from "../../app/frame/me.ts";
import { CallError } from "../../client/client.ts";
import { Button } from "../../ui/button.tsx";
import { ErrorNotice, Notice } from "../../ui/notice.tsx";
import { text } from "../../ui/text.ts";
import { isPushSupported, turnOffPush, turnOnPush } from "./push.ts";
import { pushOwner } from "./push-owner.ts";

const alertsPerDayMax = 20;

export function PushSection() {
  const { person, session } = useMe();
  const [isOn, setOn] = useState(() => pushOwner()?.personId === person.id);
  const [isPending, setPending] = useState(false);
  const [problem, setProblem] = useState<"blocked" | "failed" | CallError | null>(null);

  async function toggle() {
    setPending(true);
    setProblem(null);
    try {
      if (isOn) await turnOffPush();
      else if (session === null) setProblem("failed");
      else if (!(await turnOnPush({ personId: person.id, sessionId: session.id }))) setProblem("blocked");
    } catch (error) {
      setProblem(error instanceof CallError ? error : "failed");
    }
    setOn(pushOwner()?.personId === person.id);
    setPending(false);
  }

  return (
    <section className="section" aria-labelledby="notification-push">
      <h2 id="notification-push">{text("push.title")}</h2>
      <div className="card prose stack">
        <p role="status">{text(isPushSupported() ? (isOn ? "push.on" : "push.off") : "push.unsupported")}</p>
        {typeof problem === "string" ? (
          <Notice tone="warm">{text(`push.${problem}`)}</Notice>
        ) : (
          <ErrorNotice error={problem} />
        )}
        {isPushSupported() && (
          <div>
            <Button icon={isOn ? "muted" : "bell"} isPending={isPending} onPress={() => void toggle()}>
              {text(isOn ? "push.turnOff" : "push.turnOn")}
            </Button>
          </div>
        )}
        <p className="soft">{text("push.hint", { count: alertsPerDayMax })}</p>
      </div>
    </section>
  );
}
