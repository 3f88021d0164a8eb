import type { Thread } from "../../client/contract.ts";
import { Badge } from "../../ui/elements.tsx";
import { Icon } from "../../ui/icon.tsx";
import { text } from "../../ui/text.ts";
import { waitingText } from "./waiting.ts";
import "./messages.ts";

const tones = { open: "warm", answered: "good", closed: undefined } as const;

export interface ThreadStateBadgeProps {
  readonly thread: Pick<
    Thread,
    "state" | "waitingSince" | "kind" | "hasPoll" | "assignmentId" | "isHidden" | "isDraft"
  >;
  /** Set this if the page already says what the question is waiting for. */
  readonly isShort?: boolean;
}

export function ThreadStateBadge({ thread, isShort = false }: ThreadStateBadgeProps) {
  const { state, waitingSince } = thread;
  if (thread.isDraft) return <Badge tone="warm">{text("forum.draft")}</Badge>;
  if (thread.kind === "discussion" && state !== "closed")
    return (
      <Badge>
        {text(
          thread.assignmentId !== null ? "forum.graded" : thread.hasPoll ? "forum.poll" : "forum.discussion",
        )}
      </Badge>
    );
  if (state === "open" && thread.isHidden) return null;
  const tone = tones[state];
  return (
    <Badge {...(tone === undefined ? {} : { tone })}>
      {state === "open" && <Icon name="clock" />}
      {state === "answered" && <Icon name="check" />}
      {waitingSince === null
        ? text(`threadState.${state}`)
        : text(isShort ? "forum.waiting" : "threadState.waiting", { duration: waitingText(waitingSince) })}
    </Badge>
  );
}
