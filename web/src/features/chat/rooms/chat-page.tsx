/** The chat of a course: the list of rooms next to the open one. A phone shows one of the two. */
import { Navigate, useParams } from "@tanstack/react-router";
import { Loaded } from "../../../app/frame/loaded.tsx";
import { useRead } from "../../../client/data.ts";
import { isOpen, useCourse } from "../../../shared/course/course-context.ts";
import { Button } from "../../../ui/button.tsx";
import { EmptyState } from "../../../ui/elements.tsx";
import { useMedia } from "../../../ui/media.ts";
import { text } from "../../../ui/text.ts";
import { RoomList } from "./list-rooms.tsx";
import { RoomView } from "./room-view.tsx";
import { useOpenRoom } from "./use-open-room.ts";
import "../messages.ts";
import "./rooms.css";

export function ChatPage() {
  const { courseId } = useCourse();
  const { roomId } = useParams({ strict: false });
  const isWide = useMedia("(min-width: 48rem)");
  const list = useRead("chat.listRooms", { courseId });
  const firstId = list.data?.rooms[0]?.roomId;
  if (roomId === undefined && isWide && firstId !== undefined)
    return <Navigate to="/courses/$courseId/chat/$roomId" params={{ courseId, roomId: firstId }} replace />;
  return (
    <div className="rooms" data-open={roomId !== undefined || undefined}>
      {(isWide || roomId === undefined) && (
        <div className="rooms-side">
          <Loaded of={list}>{(data) => <RoomList list={data} openRoomId={roomId} />}</Loaded>
        </div>
      )}
      {roomId !== undefined && <RoomView key={roomId} roomId={roomId} hasBackLink={!isWide} />}
      {roomId === undefined && isWide && list.data !== undefined && <NoRooms />}
    </div>
  );
}

function NoRooms() {
  const course = useCourse();
  const open = useOpenRoom();
  return (
    <div className="rooms-none">
      <EmptyState icon="chat" title={text("rooms.none")} hint={text("rooms.noneHint")}>
        {isOpen(course) && (
          <Button look="primary" onPress={() => open({})}>
            {text("rooms.start")}
          </Button>
        )}
      </EmptyState>
    </div>
  );
}
