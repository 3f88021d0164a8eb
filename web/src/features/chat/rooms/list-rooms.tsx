/** The rooms of a course with their unread messages, and the ways to add one. */
import { Link, useNavigate } from "@tanstack/react-router";
import { type ReactNode, useId, useState } from "react";
import { Loaded } from "../../../app/frame/loaded.tsx";
import type { ReadOutput } from "../../../client/contract.ts";
import { useRead } from "../../../client/data.ts";
import { isOpen, useCourse } from "../../../shared/course/course-context.ts";
import { FormDialog } from "../../../shared/form-dialog.tsx";
import { Button, IconButton } from "../../../ui/button.tsx";
import { Dialog } from "../../../ui/dialog.tsx";
import { Avatar, Badge } from "../../../ui/elements.tsx";
import { TextField } from "../../../ui/forms/fields.tsx";
import { formFor, limitOf } from "../../../ui/forms/form-for.ts";
import { Icon } from "../../../ui/icon.tsx";
import { text } from "../../../ui/text.ts";
import { useOpenRoom } from "./use-open-room.ts";

const form = formFor("chat.createRoom", ["name"]);

type List = ReadOutput<"chat.listRooms">;
type Room = List["rooms"][number];

const shownCountMax = 99;

export function RoomList({
  list,
  openRoomId,
}: {
  readonly list: List;
  readonly openRoomId: string | undefined;
}) {
  const course = useCourse();
  const open = useOpenRoom();
  const [dialog, setDialog] = useState<"room" | "direct" | null>(null);
  const except = openRoomId === undefined ? {} : { exceptRoomId: openRoomId };
  const counts = useRead("chat.countUnreadMessages", { courseId: course.courseId, ...except }).data?.rooms;
  const linksOf = (kind: Room["kind"]) =>
    list.rooms
      .filter((room) => room.kind === kind)
      .map((room) => (
        <RoomLink
          key={room.roomId}
          room={room}
          unread={counts?.find(({ roomId }) => roomId === room.roomId)?.unread}
        />
      ));
  const opener = (name: string, whose: { readonly groupId?: string }) => (
    <li key={whose.groupId}>
      <button type="button" className="rooms-link" disabled={!isOpen(course)} onClick={() => open(whose)}>
        <span className="grow">{name}</span>
      </button>
    </li>
  );
  const adder = (kind: "room" | "direct", label: string) =>
    isOpen(course) && <IconButton icon="plus" label={label} onPress={() => setDialog(kind)} />;
  const [ofCourse, direct] = [linksOf("course"), linksOf("direct")];
  const ofGroups = [
    ...linksOf("group"),
    ...list.groupsWithoutRoom.map(({ name, groupId }) => opener(name, { groupId })),
  ];
  return (
    <nav aria-label={text("rooms.list")}>
      <Section title={text("rooms.course")} action={course.mayTeach && adder("room", text("rooms.add"))}>
        {ofCourse.length > 0 ? ofCourse : opener(text("rooms.general"), {})}
      </Section>
      {ofGroups.length > 0 && <Section title={text("rooms.group")}>{ofGroups}</Section>}
      {(direct.length > 0 || list.canWriteDirectly) && (
        <Section
          title={text("rooms.direct")}
          action={list.canWriteDirectly && adder("direct", text("rooms.write"))}
        >
          {direct}
        </Section>
      )}
      {dialog === "room" && <CreateRoomDialog onClose={() => setDialog(null)} />}
      {dialog === "direct" && (
        <FindPersonDialog
          onClose={() => setDialog(null)}
          onChoose={(personId) => {
            setDialog(null);
            open({ personId });
          }}
        />
      )}
    </nav>
  );
}

function Section(props: {
  readonly title: string;
  readonly action?: ReactNode;
  readonly children: ReactNode;
}) {
  const titleId = useId();
  return (
    <>
      <div className="rooms-section">
        <span id={titleId}>{props.title}</span>
        {props.action}
      </div>
      <ul aria-labelledby={titleId}>{props.children}</ul>
    </>
  );
}

function RoomLink({ room, unread }: { readonly room: Room; readonly unread: number | undefined }) {
  const { courseId, roomId } = room;
  return (
    <li>
      <Link to="/courses/$courseId/chat/$roomId" params={{ courseId, roomId }} className="rooms-link">
        <span className="grow">{room.name}</span>
        {room.isMuted && (
          <>
            <Icon name="muted" />
            <span className="visually-hidden">{text("rooms.muted")}</span>
          </>
        )}
        {unread !== undefined && (
          <>
            <span className="nav-count" aria-hidden="true">
              {unread > shownCountMax ? `${shownCountMax}+` : unread}
            </span>
            <span className="visually-hidden">{text("rooms.unread", { count: unread })}</span>
          </>
        )}
      </Link>
    </li>
  );
}

function CreateRoomDialog({ onClose }: { readonly onClose: () => void }) {
  const { courseId } = useCourse();
  const navigate = useNavigate();
  return (
    <FormDialog
      form={form}
      title={text("rooms.add")}
      submitLabel={text("rooms.addSubmit")}
      draft={`chat-room:${courseId}`}
      given={{ courseId }}
      onDone={({ roomId }) =>
        navigate({ to: "/courses/$courseId/chat/$roomId", params: { courseId, roomId } })
      }
      onClose={onClose}
    >
      <TextField {...form.field("name")} label={text("rooms.name")} autoFocus />
    </FormDialog>
  );
}

function FindPersonDialog(props: {
  readonly onChoose: (personId: string) => void;
  readonly onClose: () => void;
}) {
  const { courseId } = useCourse();
  const [search, setSearch] = useState("");
  const found = useRead(
    "chat.findChatPeople",
    { courseId, search: search.trim().slice(0, limitOf("chat.findChatPeople", "search")) },
    { live: false },
  );
  return (
    <Dialog title={text("rooms.write")} isOpen isLive onClose={props.onClose}>
      <TextField
        type="search"
        label={text("rooms.findPerson")}
        value={search}
        onChange={setSearch}
        autoFocus
      />
      <div className="rooms-people">
        <Loaded of={found}>
          {({ people }) => (
            <>
              {people.length === 0 && <p className="soft">{text("rooms.noPeople")}</p>}
              {people.map(({ personId, name, isStaff }) => (
                <button
                  key={personId}
                  type="button"
                  className="rooms-link"
                  onClick={() => props.onChoose(personId)}
                >
                  <Avatar name={name} />
                  <span className="grow">{name}</span>
                  {isStaff && <Badge tone="accent">{text("messages.staff")}</Badge>}
                </button>
              ))}
            </>
          )}
        </Loaded>
      </div>
      <div className="dialog-actions">
        <Button onPress={props.onClose}>{text("cancel")}</Button>
      </div>
    </Dialog>
  );
}
