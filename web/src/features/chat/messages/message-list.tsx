/** The messages of a room. It stays at the end while new ones arrive, unless people have scrolled up. */
import { Fragment, useEffect, useRef, useState } from "react";
import { useMe } from "../../../app/frame/me.ts";
import type { ChatMessage } from "../../../client/contract.ts";
import { Markdown } from "../../../shared/markdown/markdown.tsx";
import { Button } from "../../../ui/button.tsx";
import { dateTimeText, EmptyState } from "../../../ui/elements.tsx";
import { text } from "../../../ui/text.ts";
import type { RoomDetails } from "../chat-room.tsx";
import type { Intent } from "./composer.tsx";
import { authorName, Message } from "./message.tsx";
import type { Timeline, TimelineState } from "./timeline.ts";
import type { Unsent, UnsentMessages } from "./unsent-messages.ts";

/** Messages of one person share a heading if they are this close. */
const togetherMsMax = 5 * 60_000;
const nearEndPixels = 48;
const announcedLengthMax = 200;

export interface MessageListProps {
  readonly details: RoomDetails;
  readonly timeline: Timeline;
  readonly state: TimelineState;
  readonly outbox: UnsentMessages;
  readonly unsent: readonly Unsent[];
  readonly onIntent: (intent: Intent) => void;
  readonly onAtEnd: (isAtEnd: boolean) => void;
}

export function MessageList({
  details,
  timeline,
  state,
  outbox,
  unsent,
  onIntent,
  onAtEnd,
}: MessageListProps) {
  const personId = useMe().person.id;
  const { messages, hasOlder, hasNewer, focus, readSeq, openedSeq } = state;
  const scroller = useRef<HTMLDivElement>(null);
  const [isAtEnd, setAtEnd] = useState(true);
  // The scroller is reversed, so 0 is its end.
  const scrollToEnd = () => scroller.current?.scrollTo({ top: 0 });

  useEffect(() => onAtEnd(isAtEnd), [isAtEnd, onAtEnd]);
  useEffect(() => {
    if (isAtEnd && !hasNewer && messages.length > 0) timeline.trim();
  }, [isAtEnd, hasNewer, messages, timeline]);
  useEffect(() => {
    const target = scroller.current?.querySelector<HTMLElement>(`[data-seq="${focus?.seq}"]`);
    target?.scrollIntoView({ block: "nearest" });
    target?.focus({ preventScroll: true });
  }, [focus]);
  const newestKey = unsent.at(-1)?.key;
  useEffect(() => {
    if (newestKey !== undefined) scroller.current?.scrollTo({ top: 0 });
  }, [newestKey]);

  const firstUnread = readSeq > 0 ? messages.find(({ seq }) => seq > readSeq && seq <= openedSeq) : undefined;
  const last = messages.at(-1);
  const isNews = last !== undefined && last.seq > openedSeq && last.author?.personId !== personId;
  return (
    <div className="conversation-body">
      <div
        ref={scroller}
        className="conversation-scroller"
        role="log"
        // Earlier messages that are loaded must not be read aloud, so the status below announces new ones.
        aria-live="off"
        aria-label={text("messages.list")}
        tabIndex={0}
        onScroll={({ currentTarget }) => setAtEnd(Math.abs(currentTarget.scrollTop) < nearEndPixels)}
      >
        <div>
          {messages.length + unsent.length === 0 && (
            <EmptyState icon="chat" title={text("messages.none")} hint={text("messages.noneHint")} />
          )}
          {hasOlder && <More label={text("messages.older")} load={() => timeline.loadOlder()} />}
          {messages.map((message, at) => {
            const before = messages[at - 1];
            const isNewDay = before === undefined || dayOf(before) !== dayOf(message);
            return (
              <Fragment key={message.messageId}>
                {isNewDay && <p className="conversation-divider">{dateTimeText(message.createdAt, true)}</p>}
                {message === firstUnread && (
                  <p className="conversation-divider" data-new="">
                    {text("messages.new")}
                  </p>
                )}
                <Message
                  message={message}
                  details={details}
                  timeline={timeline}
                  isContinued={!isNewDay && message !== firstUnread && continues(before, message)}
                  isFocused={message.seq === focus?.seq}
                  onIntent={onIntent}
                />
              </Fragment>
            );
          })}
          {hasNewer && <More label={text("messages.newer")} load={() => timeline.loadNewer()} />}
          {unsent.map(
            (item) => !item.hasArrived && <UnsentMessage key={item.key} item={item} outbox={outbox} />,
          )}
        </div>
      </div>
      {(hasNewer || !isAtEnd) && (
        <div className="conversation-jump">
          <Button
            icon="down"
            onPress={() => (hasNewer ? void timeline.open().then(scrollToEnd) : scrollToEnd())}
          >
            {text("messages.latest")}
          </Button>
        </div>
      )}
      <p className="visually-hidden" role="status">
        {isNews &&
          text("messages.announce", { name: authorName(last), text: last.text.slice(0, announcedLengthMax) })}
      </p>
    </div>
  );
}

function dayOf({ createdAt }: ChatMessage): string {
  return new Date(createdAt).toDateString();
}

function continues(before: ChatMessage | undefined, message: ChatMessage): boolean {
  return (
    before !== undefined &&
    message.replyTo === null &&
    before.author?.personId === message.author?.personId &&
    message.createdAt - before.createdAt < togetherMsMax
  );
}

function More({ label, load }: { readonly label: string; readonly load: () => Promise<void> }) {
  const [isPending, setPending] = useState(false);
  function press() {
    setPending(true);
    void load().finally(() => setPending(false));
  }
  return (
    <div className="conversation-more">
      <Button look="quiet" isPending={isPending} onPress={press}>
        {label}
      </Button>
    </div>
  );
}

function UnsentMessage({ item, outbox }: { readonly item: Unsent; readonly outbox: UnsentMessages }) {
  return (
    <div className="message" data-unsent="">
      <div className="message-main">
        <Markdown source={item.input.text || text("messages.file")} />
        {item.problem === null ? (
          <p className="faint">{text("messages.sending")}</p>
        ) : (
          <div className="row">
            <p className="field-error" role="alert">
              {text("messages.notSent", { reason: item.problem.message })}
            </p>
            <Button look="link" onPress={() => outbox.retry(item)}>
              {text("retry")}
            </Button>
            <Button look="link" onPress={() => outbox.remove(item)}>
              {text("messages.discard")}
            </Button>
          </div>
        )}
      </div>
    </div>
  );
}
