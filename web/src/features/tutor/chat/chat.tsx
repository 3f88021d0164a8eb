/** A conversation with the tutor: its turns, and the field for the next question. */

import { useEffect, useLayoutEffect, useRef } from "react";
import { cellsOf, markdownBlocks } from "../../../../../src/shared/text/markdown-blocks.ts";
import { plainText } from "../../../../../src/shared/text/plain-text.ts";
import { useMe } from "../../../app/frame/me.ts";
import { isNotFound } from "../../../client/client.ts";
import { usePages, useRead } from "../../../client/data.ts";
import { useIsOpen } from "../../../shared/course/if-open.tsx";
import { PlaceLink } from "../../../shared/links/place-link.tsx";
import { Skeleton } from "../../../ui/elements.tsx";
import { listText } from "../../../ui/list-text.ts";
import { ErrorNotice, Notice } from "../../../ui/notice.tsx";
import { text } from "../../../ui/text.ts";
import { Composer } from "./composer.tsx";
import { type Opening, showPanel } from "./opening.ts";
import { type About, type Question, useChatSession } from "./session.ts";
import { shownTurns } from "./shown-turns.ts";
import { TurnView } from "./turn.tsx";
import { Welcome } from "./welcome.tsx";
import "./messages.ts";
import "./chat.css";

/** Whether the panel fits next to a page. */
export const roomForPanel = "(min-width: 75rem)";

/** How much of the previous answer stays in view, to show that there is more above. */
const earlierTurnPx = 52;

export interface ChatProps {
  readonly courseId: string;
  readonly about: About;
  /** Null on the Tutor tab. */
  readonly opening: Opening | null;
}

export function Chat({ courseId, about, opening }: ChatProps) {
  const { session, conversationId, turns: liveTurns } = useChatSession(courseId);
  const status = useRead("tutor.getTutorStatus", { courseId }).data;
  const isRunning = liveTurns.some((turn) => turn.isRunning);
  const isStoring = liveTurns.some((turn) => !turn.hasEnded);
  // While private data is locked, the tutor answers, but its conversations can't be read back.
  const { isLocked } = useMe();
  const stored = useRead("tutor.getConversation", conversationId === null ? null : { conversationId }, {
    enabled: !isStoring && !isLocked,
  });
  // After a reload, the first answer may not be stored yet. A failed read gets no live updates, so watch the list for the conversation.
  const isMissing = isNotFound(stored.error);
  const latest = usePages("tutor.listConversations", { courseId }, { enabled: isMissing }).data?.pages[0]
    ?.items[0];
  const hasArrived = stored.data === undefined && !isStoring && latest?.conversationId === conversationId;
  const { refetch } = stored;
  useEffect(() => {
    if (hasArrived) void refetch({ cancelRefetch: false });
  }, [hasArrived, refetch]);
  const closed = status?.closed ?? null;
  const isOpen = useIsOpen() && closed === null;
  const turns = closed?.code === "closed_book" ? [] : shownTurns(stored.data?.turns ?? [], liveTurns);
  const last = turns.at(-1);
  const isAsked = last?.live !== undefined;
  const log = useRef<HTMLElement>(null);
  const isExample = last?.answer.verdict?.isExample === true;
  // The latest question goes to the top and its answer grows below it, so nothing moves while people read.
  useLayoutEffect(() => {
    // An example is read from its start.
    const turn = log.current?.querySelector<HTMLElement>(
      isExample ? ".chat-turn" : ".chat-turn:last-of-type",
    );
    log.current?.scrollTo({ top: (turn?.offsetTop ?? 0) - earlierTurnPx });
    // On a phone, the page can still be scrolled to the conversations below the chat.
    if (isAsked) log.current?.scrollIntoView({ block: "nearest" });
  }, [last?.key, turns.length, isAsked, isExample]);

  function askFromLog(question: Question) {
    session.ask(question, about);
    // The pressed button is about to disappear.
    log.current?.focus({ preventScroll: true });
  }
  function onFollowLink() {
    if (!matchMedia(roomForPanel).matches) showPanel(null);
    else if (opening === null) showPanel({ courseId, selection: "" });
  }

  return (
    <div className="chat">
      <section ref={log} className="chat-log" tabIndex={0} aria-label={text("chat.conversation")}>
        {closed === null && !isMissing && (
          <ErrorNotice error={stored.error} onRetry={() => void stored.refetch()} />
        )}
        {last === undefined &&
          (stored.isLoading ? (
            <Skeleton />
          ) : (
            isOpen && <Welcome courseId={courseId} about={about} onAsk={askFromLog} />
          ))}
        {turns.map((turn) => (
          <TurnView
            key={turn.key}
            turn={turn}
            isLast={turn === last}
            courseId={courseId}
            about={about}
            onAsk={isOpen && !isRunning ? askFromLog : null}
            onFollowLink={onFollowLink}
          />
        ))}
      </section>
      {/* Screen readers get the answer once it's complete. */}
      <p className="visually-hidden" role="status">
        {last?.live !== undefined &&
          (isRunning ? text("chat.thinking") : spokenText(last.answer.text + last.answer.explanation))}
      </p>
      <div className="chat-foot">
        {closed !== null && (
          <Notice>
            <p>{closed.message}</p>
            <Support contact={status?.supportContact ?? ""} />
          </Notice>
        )}
        {isOpen && (
          <>
            <Composer
              courseId={courseId}
              opening={opening}
              isRunning={isRunning}
              onAsk={(question) => session.ask(question, about)}
              onStop={() => session.stop()}
            />
            <p className="chat-privacy">{status && <WhoSees showsNames={status.showsNames} />}</p>
          </>
        )}
      </div>
    </div>
  );
}

/** Plain text in which each row of a table is a list of its cells. */
function spokenText(markdown: string): string {
  const spokenRow = (row: string) =>
    cellsOf(row)
      .map((cell) => cell.trim())
      .join(", ");
  const blocks = Array.from(markdownBlocks(plainText(markdown)), ({ kind, source }) =>
    kind === "table" ? source.split("\n").toSpliced(1, 1).map(spokenRow).join(".\n") : source,
  );
  return blocks.join("\n\n");
}

/** While the tutor is closed, it can't recognize a student in distress. So everyone can look up where to get help. */
function Support({ contact }: { readonly contact: string }) {
  return (
    <details>
      <summary>{text("chat.needSupport")}</summary>
      <p>
        {text("chat.support")}{" "}
        <a href="https://findahelpline.com" target="_blank" rel="noreferrer">
          {text("chat.findHelpline")}
        </a>
      </p>
      {contact !== "" && <p>{text("chat.supportContact", { contact })}</p>}
    </details>
  );
}

function WhoSees({ showsNames }: { readonly showsNames: boolean }) {
  const models = useRead("language-models.getConsent", {}).data;
  const instructors = text(showsNames ? "chat.seenWithName" : "chat.seenWithoutName");
  if (models?.consent !== "any" || models.hosts.length === 0) return instructors;
  return (
    <>
      {instructors} {text("chat.sentTo", { hosts: listText(models.hosts) })}{" "}
      {models.keepsText && text("chat.sentIsKept")}{" "}
      <PlaceLink href="/privacy">{text("chat.changeConsent")}</PlaceLink>
    </>
  );
}
