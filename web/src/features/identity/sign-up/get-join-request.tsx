/** Waits to be admitted, and then signs in like anyone else. */
import { useEffect, useState } from "react";
import { command, read } from "../../../client/client.ts";
import type { ReadOutput } from "../../../client/contract.ts";
import { pause, spread } from "../../../client/patience.ts";
import { Gate } from "../../../shared/gate/gate.tsx";
import { Button } from "../../../ui/button.tsx";
import { ErrorNotice, Notice } from "../../../ui/notice.tsx";
import { text } from "../../../ui/text.ts";
import { signInWithPasskey } from "../passkeys/passkey-sign-in.ts";
import { deviceKey, SignIn } from "../sessions/sign-in.tsx";
import { inTurn } from "./in-turn.ts";
import { type JoinRequest, keepRequest } from "./kept-request.ts";
import "./sign-up.css";
import "./sign-up-messages.ts";

type State = ReadOutput<"courses.getJoinRequest">["state"];

const afterFailureMs = 10_000;

interface WaitingProps {
  readonly request: JoinRequest;
  /** The password that the person has just chosen. Null with a passkey, and after a reload. */
  readonly password: string | null;
  readonly onForget: () => void;
}

export function Waiting({ request, password, onForget }: WaitingProps) {
  const { title, username, hasPasskey } = request;
  const state = useRequestState(request.requestId);
  const [isPending, setPending] = useState(false);
  const [error, setError] = useState<unknown>(null);

  async function signIn() {
    setPending(true);
    setError(null);
    try {
      const deviceToken = await inTurn(async () =>
        password === null
          ? signInWithPasskey()
          : (await command("identity.signIn", { email: username, password })).deviceToken,
      );
      localStorage.setItem(deviceKey, deviceToken);
      enter();
    } catch (failure) {
      setError(failure);
      setPending(false);
    }
  }

  if (state === "admitted" && password === null && !hasPasskey)
    return <SignIn lead={text("signUp.admittedSignIn", { title })} onlyEmail={username} onSignedIn={enter} />;
  return (
    <Gate>
      <h1>{title}</h1>
      <div role="status">
        <Notice {...tones[state]} title={text(`signUp.${state}`)}>
          <p>{text(`signUp.${state}Text`)}</p>
        </Notice>
      </div>
      {state !== "closed" && (
        <div className="card stack-tight">
          <p className="soft">{text("signUp.username")}</p>
          <p className="sign-up-username">{username}</p>
          <p className="soft">{text(hasPasskey ? "signUp.usernamePasskey" : "signUp.usernameHint")}</p>
        </div>
      )}
      <ErrorNotice error={error} />
      {state === "admitted" && (
        <Button look="primary" isPending={isPending} onPress={() => void signIn()}>
          {text("signUp.enter")}
        </Button>
      )}
      <div>
        <Button look={state === "closed" ? "primary" : "quiet"} onPress={onForget}>
          {text(state === "closed" ? "signUp.again" : "signUp.notYou")}
        </Button>
      </div>
    </Gate>
  );
}

const tones = { waiting: {}, admitted: { tone: "good" }, closed: { tone: "warm" } } as const;

function enter(): void {
  keepRequest(null);
  location.replace("/");
}

/** Live updates need a session, so this asks as often as the server says. */
function useRequestState(requestId: string): State {
  const [state, setState] = useState<State>("waiting");
  useEffect(() => {
    const left = new AbortController();
    async function watch() {
      while (!left.signal.aborted) {
        const answer = await read("courses.getJoinRequest", { requestId }, left.signal).catch(() => null);
        if (answer !== null && answer.state !== "waiting") return setState(answer.state);
        await pause(spread(answer?.askAgainMs ?? afterFailureMs));
      }
    }
    void watch();
    return () => left.abort();
  }, [requestId]);
  return state;
}
