/** One chat room: its messages, and the field to write one. It fills the height of its parent. */
import { type ReactNode, useEffect, useState, useSyncExternalStore } from "react";
import { Loaded } from "../../app/frame/loaded.tsx";
import { useMe } from "../../app/frame/me.ts";
import { read } from "../../client/client.ts";
import type { ReadOutput } from "../../client/contract.ts";
import { listenTo, useRead } from "../../client/data.ts";
import { Skeleton } from "../../ui/elements.tsx";
import { ErrorNotice } from "../../ui/notice.tsx";
import { text } from "../../ui/text.ts";
import { Composer, type Intent } from "./messages/composer.tsx";
import { MessageList } from "./messages/message-list.tsx";
import { Timeline, type TopicData } from "./messages/timeline.ts";
import { unsentMessagesOf } from "./messages/unsent-messages.ts";
import { useMarkRead } from "./messages/use-mark-read.ts";
import "./messages.ts";
import "./messages/conversation.css";

export type RoomDetails = ReadOutput<"chat.getRoom">;

/** Without a live connection, the messages are still shown after this time. */
const listenMsMax = 1_500;

/** For other features, such as live classes. */
export function ChatRoom({ roomId }: { readonly roomId: string }) {
  const details = useRead("chat.getRoom", { roomId });
  return <Loaded of={details}>{(data) => <Conversation key={roomId} details={data} />}</Loaded>;
}

export interface ConversationProps {
  readonly details: RoomDetails;
  /** The message to open at. Default: the latest. */
  readonly openAtSeq?: number | undefined;
  /** Who is typing. */
  readonly activity?: ReactNode;
  readonly onTyping?: (isTyping: boolean) => void;
}

/** Use the room's id as this component's React `key`, so that it starts over for each room. */
export function Conversation({ details, openAtSeq, activity, onTyping }: ConversationProps) {
  const { roomId } = details.room;
  const personId = useMe().person.id;
  const [timeline] = useState(() => new Timeline((range) => read("chat.listMessages", { roomId, ...range })));
  const state = useSyncExternalStore(timeline.subscribe, timeline.current);
  const outbox = unsentMessagesOf(personId, roomId);
  const unsent = useSyncExternalStore(outbox.subscribe, outbox.items);
  const [intent, setIntent] = useState<Intent | null>(null);
  const [isAtEnd, setAtEnd] = useState(true);

  useEffect(() => {
    let startSeq = openAtSeq;
    const waiting = setTimeout(() => void timeline.open(startSeq), listenMsMax);
    const stop = listenTo(`chat.room/${roomId}`, {
      onStart() {
        clearTimeout(waiting);
        void timeline.open(startSeq);
        startSeq = undefined;
      },
      onMessage(data) {
        const change = data as TopicData;
        if (change.message?.author?.personId === personId) outbox.arrived(change.message);
        timeline.receive(change);
      },
    });
    outbox.onSent = (seq) => timeline.reach(seq);
    return () => {
      clearTimeout(waiting);
      stop();
      outbox.onSent = async () => {};
    };
  }, [timeline, outbox, roomId, personId, openAtSeq]);
  useMarkRead(details, isAtEnd && !state.hasNewer ? state.lastSeq : 0, state.readSeq);

  const last = state.messages.at(-1);
  const awaitsTutor = last?.author != null && /@tutor\b/i.test(last.text) && last.seq > state.openedSeq;
  return (
    <div className="conversation">
      {state.isLoaded ? (
        <MessageList
          details={details}
          timeline={timeline}
          state={state}
          outbox={outbox}
          unsent={unsent}
          onIntent={setIntent}
          onAtEnd={setAtEnd}
        />
      ) : (
        <div className="conversation-loading">{state.error === null && <Skeleton />}</div>
      )}
      <div className="conversation-foot">
        <ErrorNotice error={state.error} onRetry={() => void timeline.open()} />
        <p className="conversation-activity">{awaitsTutor ? text("messages.tutorWorking") : activity}</p>
        {details.whyReadOnly === null ? (
          <Composer
            room={details.room}
            outbox={outbox}
            intent={intent}
            onIntent={setIntent}
            onTyping={onTyping}
          />
        ) : (
          <p className="conversation-closed">{details.whyReadOnly}</p>
        )}
      </div>
    </div>
  );
}
