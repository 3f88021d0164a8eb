/** Starts a round and opens it, so that a plain link can start one. */
import { useNavigate, useParams, useSearch } from "@tanstack/react-router";
import { useEffect, useState } from "react";
import { command } from "../../client.ts";
import { askIfSignedOut } from "../../session.ts";
import type { StartAddress } from "../../shared/practice/round-link.tsx";
import { useText } from "../../ui/text.ts";
import { Screen, Waiting } from "../screen.tsx";

export function StartRoundPage() {
  const text = useText();
  const navigate = useNavigate();
  const { courseId = "" } = useParams({ strict: false });
  const { kind = "practice", skill } = useSearch({ strict: false }) as StartAddress;
  const [key, setKey] = useState(() => crypto.randomUUID());
  const [error, setError] = useState<unknown>(null);
  useEffect(() => {
    let isWanted = true;
    setError(null);
    command(
      "practice.startRound",
      { courseId, kind, ...(skill === undefined ? {} : { skillId: skill }) },
      key,
    ).then(
      ({ roundId }) => {
        const params = { courseId, roundId };
        if (isWanted)
          void navigate({ to: "/courses/$courseId/practice/rounds/$roundId", params, replace: true });
      },
      (failure: unknown) => {
        askIfSignedOut(failure);
        setError(failure);
      },
    );
    return () => {
      isWanted = false;
    };
  }, [courseId, kind, skill, key, navigate]);
  return (
    <Screen title={text(`practice.kind.${kind}`)} exit={`/courses/${courseId}/practice`}>
      <Waiting error={error} onRetry={() => setKey(crypto.randomUUID())} />
    </Screen>
  );
}
