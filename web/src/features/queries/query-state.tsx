import type { Query } from "../../client/contract.ts";
import { Icon } from "../../ui/icon.tsx";
import { Badge } from "../../ui/elements.tsx";
import { text } from "../../ui/text.ts";
import { waitingText } from "./waiting.ts";
import "./messages.ts";

const tones = { open: "warm", answered: "good", closed: undefined } as const;

export interface QueryStateBadgeProps {
  readonly query: Pick<Query, "state" | "waitingSince" | "kind" | "hasPoll" | "assignmentId" | "isHidden">;
  /** Set this if the page already says what the question is waiting for. */
  readonly isShort?: boolean;
}

export function QueryStateBadge({ query, isShort = false }: QueryStateBadgeProps) {
  const { state, waitingSince } = query;
  if (query.kind === "discussion" && state !== "closed")
    return (
      <Badge>
        {text(
          query.assignmentId !== null ? "forum.graded" : query.hasPoll ? "forum.poll" : "forum.discussion",
        )}
      </Badge>
    );
  if (state === "open" && query.isHidden) return null;
  const tone = tones[state];
  return (
    <Badge {...(tone === undefined ? {} : { tone })}>
      {state === "open" && <Icon name="clock" />}
      {state === "answered" && <Icon name="check" />}
      {waitingSince === null
        ? text(`queryState.${state}`)
        : text(isShort ? "queries.waiting" : "queryState.waiting", { duration: waitingText(waitingSince) })}
    </Badge>
  );
}
