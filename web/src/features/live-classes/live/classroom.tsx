/** A class while you're in it. It fills the window. Everything comes from the room, so a refresh loses nothing. */
import { useCallback, useEffect, useState } from "react";
import { useRoom } from "../../../client/rooms/use-room.ts";
import { Button } from "../../../ui/button.tsx";
import { Badge, PageHead, PageTitle, Skeleton } from "../../../ui/elements.tsx";
import { Notice } from "../../../ui/notice.tsx";
import { text } from "../../../ui/text.ts";
import { toast } from "../../../ui/toast.tsx";
import { BoardStore } from "../board/board-store.ts";
import { EndClass } from "../class/end-class.tsx";
import type { LiveClass } from "../classes.ts";
import { CallStatus } from "../media/tiles.tsx";
import { useCall } from "../media/use-call.ts";
import { ClassContext, type Send } from "./class-context.ts";
import { Controls } from "./controls.tsx";
import { SidePanel } from "./side-panel.tsx";
import { Stage } from "./stage.tsx";
import "./classroom.css";

interface ClassroomProps {
  readonly liveClass: LiveClass;
  readonly onLeave: () => void;
}

export function Classroom({ liveClass, onLeave }: ClassroomProps) {
  const { classId, title, hasVideo } = liveClass;
  const [board] = useState(() => new BoardStore(classId));
  const [isEnding, setEnding] = useState(false);
  const room = useRoom(
    "live-classes.class",
    { id: classId },
    { onEvent: board.apply, onGap: board.invalidate },
  );
  const { view, me, memberId, status, refusal } = room;
  const call = useCall(classId, hasVideo && view !== null && status !== "ended");
  const send = useCallback<Send>(
    async (type, data) => {
      const refused = await room.send(type, data);
      if (refused !== null && refused.code !== "left") toast(refused.message);
      return refused;
    },
    [room.send],
  );
  const isInvited = view?.people.find(({ personId }) => personId === memberId)?.isInvited === true;
  useEffect(() => {
    if (isInvited) toast(text("live-classes.invited"));
  }, [isInvited]);

  if (status === "ended")
    return (
      <>
        <PageHead title={title} />
        <Notice
          tone="warm"
          title={refusal?.code === "closed" ? text("live-classes.hasEnded") : (refusal?.message ?? "")}
        >
          <div>
            <Button onPress={onLeave}>{text("live-classes.back")}</Button>
          </div>
        </Notice>
      </>
    );
  if (view === null || me === null || memberId === null) return <Skeleton />;
  return (
    <ClassContext.Provider value={{ liveClass, personId: memberId, view, me, send, call, board }}>
      <div className="classroom">
        <header className="classroom-head">
          <PageTitle title={title} />
          <span role="status">
            <Badge tone={status === "connected" ? "danger" : "warm"}>
              {text(status === "connected" ? "live-classes.state.live" : "live-classes.reconnecting")}
            </Badge>
          </span>
          <span className="grow" />
          <Button onPress={onLeave}>{text("live-classes.leave")}</Button>
          {me.host !== undefined && (
            <Button onPress={() => setEnding(true)}>{text("live-classes.end")}</Button>
          )}
        </header>
        <div className="classroom-main">
          <CallStatus />
          <Stage />
          <Controls />
        </div>
        <SidePanel />
      </div>
      {isEnding && <EndClass classId={classId} onClose={() => setEnding(false)} />}
    </ClassContext.Provider>
  );
}
