/** The open room: its name, who is here and who is typing, and its messages. */
import { Link, useLocation } from "@tanstack/react-router";
import { useRef } from "react";
import { Loaded } from "../../../app/frame/loaded.tsx";
import { useMe } from "../../../app/frame/me.ts";
import { useRead } from "../../../client/data.ts";
import { useRoom } from "../../../client/rooms/use-room.ts";
import { Icon } from "../../../ui/icon.tsx";
import { locale, text } from "../../../ui/text.ts";
import { Conversation, type RoomDetails } from "../chat-room.tsx";
import { RoomMenu } from "./room-menu.tsx";

/** How often "is typing" is sent again, because the server forgets it after 6 seconds. */
const repeatTypingMs = 4_000;
const namesMax = 2;

export function RoomView({
  roomId,
  hasBackLink,
}: {
  readonly roomId: string;
  readonly hasBackLink: boolean;
}) {
  const details = useRead("chat.getRoom", { roomId });
  return (
    <div className="rooms-open">
      <Loaded of={details}>{(data) => <OpenRoom details={data} hasBackLink={hasBackLink} />}</Loaded>
    </div>
  );
}

function OpenRoom({
  details,
  hasBackLink,
}: {
  readonly details: RoomDetails;
  readonly hasBackLink: boolean;
}) {
  const { room } = details;
  const ownId = useMe().person.id;
  const hash = useLocation({ select: (location) => location.hash });
  const { view, send } = useRoom("chat.presence", { id: room.roomId });
  const typedAt = useRef<number | null>(null);

  function onTyping(isTyping: boolean) {
    const sinceMs = performance.now() - (typedAt.current ?? Number.NEGATIVE_INFINITY);
    if (isTyping ? sinceMs < repeatTypingMs : typedAt.current === null) return;
    typedAt.current = isTyping ? performance.now() : null;
    void send("typing", isTyping);
  }
  const othersIn = (people: readonly { readonly personId: string; readonly name: string }[] = []) =>
    people.filter(({ personId }) => personId !== ownId).map(({ name }) => name);
  const about = [
    text(`rooms.about.${room.kind}`),
    presenceText(othersIn(view?.here), (view?.count ?? 1) - 1),
  ];
  return (
    <>
      <header className="rooms-head">
        {hasBackLink && (
          <Link
            to="/courses/$courseId/chat"
            params={{ courseId: room.courseId }}
            activeOptions={{ exact: true }}
            className="button"
            data-look="quiet"
            data-size="icon"
            aria-label={text("rooms.back")}
          >
            <Icon name="back" />
          </Link>
        )}
        <div className="grow">
          <h2>{room.name}</h2>
          <p className="faint">{about.filter(Boolean).join(" · ")}</p>
        </div>
        <RoomMenu room={room} isBlocked={details.isBlocked} />
      </header>
      <Conversation
        details={details}
        openAtSeq={Number(/^message=(\d{1,9})/.exec(hash)?.[1]) || undefined}
        activity={typingText(othersIn(view?.typing))}
        onTyping={onTyping}
      />
    </>
  );
}

function presenceText(names: readonly string[], count: number): string {
  if (count <= 0) return "";
  // People who withhold their name are only counted.
  const named = names.slice(0, namesMax);
  const more = count > named.length ? [text("rooms.others", { count: count - named.length })] : [];
  return text("rooms.here", { count, names: listOf([...named, ...more]) });
}

function typingText(names: readonly string[]): string {
  if (names.length > namesMax) return text("rooms.manyTyping");
  return names.length === 0 ? "" : text("rooms.typing", { count: names.length, names: listOf(names) });
}

function listOf(names: readonly string[]): string {
  return new Intl.ListFormat(locale).format(names);
}
