/** Starts a round and opens it, so that a plain link can start one. */

import { useNavigate, useParams, useSearch } from "@tanstack/react-router";
import { useEffect, useState } from "react";
import { command, isRefusal } from "../../../client/client.ts";
import { useIsOffline } from "../../../client/offline/use-device.ts";
import { askIfSignedOut } from "../../../client/session.ts";
import type { StartAddress } from "../../../shared/practice/round-link.tsx";
import { Notice } from "../../../ui/notice.tsx";
import { text } from "../../../ui/text.ts";
import { Screen, Waiting } from "../screen.tsx";
import { findSavedRound } from "./offline-rounds.ts";

export function StartRoundPage() {
  const navigate = useNavigate();
  const { courseId = "" } = useParams({ strict: false });
  const { kind = "practice", skill } = useSearch({ strict: false }) as StartAddress;
  const [attempt, setAttempt] = useState(() => ({ key: crypto.randomUUID() }));
  const [error, setError] = useState<unknown>(null);
  const isOffline = useIsOffline();
  const [hasNoSaved, setHasNoSaved] = useState(false);
  useEffect(() => {
    let isWanted = true;
    setError(null);
    setHasNoSaved(false);
    async function start(): Promise<string | null> {
      if (isOffline) return kind === "practice" ? findSavedRound(courseId, skill) : null;
      const input = { courseId, kind, ...(skill === undefined ? {} : { skillId: skill }) } as const;
      return (await command("practice.startRound", input, attempt.key)).roundId;
    }
    start().then(
      (roundId) => {
        if (!isWanted) return;
        if (roundId === null) return setHasNoSaved(true);
        const params = { courseId, roundId };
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
  }, [courseId, kind, skill, attempt, navigate, isOffline]);
  return (
    <Screen title={text(`practice.kind.${kind}`)} exit={`/courses/${courseId}/practice`}>
      {hasNoSaved ? (
        <div className="practice-column practice-body">
          <Notice title={text("practice.noSaved")}>
            <p>{text("practice.noSavedHint")}</p>
          </Notice>
        </div>
      ) : (
        <Waiting
          error={error}
          onRetry={() => setAttempt({ key: isRefusal(error) ? crypto.randomUUID() : attempt.key })}
        />
      )}
    </Screen>
  );
}
