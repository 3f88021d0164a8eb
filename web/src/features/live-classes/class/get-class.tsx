/** The page of a class: the way in, the classroom, and what remains afterward. */
import { useParams, useRouter } from "@tanstack/react-router";
import { useState } from "react";
import { Loaded } from "../../../app/frame/loaded.tsx";
import { useCommand, useRead } from "../../../client/data.ts";
import { ActionsMenu } from "../../../shared/actions-menu.tsx";
import { AssignedTo } from "../../../shared/assign/assigned-to.tsx";
import { IfOpen, useIsLimited } from "../../../shared/course/if-open.tsx";
import { lazyPart } from "../../../shared/lazy-part.ts";
import { PlaceLink } from "../../../shared/links/place-link.tsx";
import { Breadcrumbs } from "../../../ui/breadcrumbs.tsx";
import { ConfirmDialog } from "../../../ui/dialog.tsx";
import { Badge, PageHead, Skeleton } from "../../../ui/elements.tsx";
import { text } from "../../../ui/text.ts";
import { reasonOf, toast } from "../../../ui/toast.tsx";
import { AfterClass } from "../after/after-class.tsx";
import { classesPath, type LiveClass, whenText } from "../classes.ts";
import { MyAttendance } from "../roll-call/check-in.tsx";
import { AddSlides } from "./add-slides.tsx";
import { ClassForm } from "./class-form.tsx";
import { EndClass } from "./end-class.tsx";
import { Lobby } from "./lobby.tsx";

const Classroom = lazyPart(async () => (await import("../live/classroom.tsx")).Classroom, <Skeleton />);
const RollCall = lazyPart(async () => (await import("../roll-call/roll-call.tsx")).RollCall, <Skeleton />);

export function ClassPage() {
  const { classId = "" } = useParams({ strict: false });
  const found = useRead("live-classes.getClass", { classId });
  return <Loaded of={found}>{(liveClass) => <ClassDetails key={classId} liveClass={liveClass} />}</Loaded>;
}

function ClassDetails({ liveClass }: { readonly liveClass: LiveClass }) {
  const { classId, courseId, title, description, state, canHost, isInRoom } = liveClass;
  const [hasJoined, setJoined] = useState(false);
  // People have to join again if the class is restarted, so that their cameras don't come on automatically.
  if (hasJoined && state === "ended") setJoined(false);
  if (hasJoined && state === "live")
    return <Classroom liveClass={liveClass} onLeave={() => setJoined(false)} />;
  return (
    <>
      <PageHead
        title={title}
        path={
          <Breadcrumbs>
            <PlaceLink href={classesPath(courseId)}>{text("live-classes.title")}</PlaceLink>
          </Breadcrumbs>
        }
        lead={
          <p className="row soft">
            {whenText(liveClass)}
            <Badge tone={state === "live" && !isInRoom ? "danger" : undefined}>
              {text(isInRoom ? "live-classes.where.room" : `live-classes.state.${state}`)}
            </Badge>
          </p>
        }
        actions={canHost && <ClassActions liveClass={liveClass} />}
      />
      <div className="stack-wide">
        <AssignedTo courseId={courseId} id={classId} />
        {description !== "" && <p className="prose class-description">{description}</p>}
        {!canHost && (isInRoom || state === "ended") && <MyAttendance liveClass={liveClass} />}
        {isInRoom ? (
          canHost && <RollCall liveClass={liveClass} />
        ) : state === "ended" ? (
          <AfterClass liveClass={liveClass} />
        ) : (
          <IfOpen>
            <Lobby liveClass={liveClass} onJoin={() => setJoined(true)} />
          </IfOpen>
        )}
      </div>
    </>
  );
}

function ClassActions({ liveClass }: { readonly liveClass: LiveClass }) {
  const { history } = useRouter();
  const { classId, courseId, title, state, slides } = liveClass;
  const isLimited = useIsLimited(classId);
  const [dialog, setDialog] = useState<"edit" | "slides" | "end" | "delete" | null>(null);
  const start = useCommand("live-classes.startClass");
  const remove = useCommand("live-classes.deleteClass");
  const close = () => setDialog(null);
  const startAgain = () => void start.run({ classId }).catch((error) => toast(reasonOf(error)));
  return (
    <>
      <ActionsMenu
        kind="live_class"
        id={classId}
        title={title}
        actions={[
          { id: "edit", label: text("edit"), run: () => setDialog("edit") },
          {
            id: "slides",
            label: text(slides === null ? "live-classes.slides.add" : "live-classes.slides.replace"),
            run: () => setDialog("slides"),
          },
          ...(state === "ended"
            ? [{ id: "again", label: text("live-classes.startAgain"), run: startAgain }]
            : []),
          state === "live"
            ? { id: "end", label: text("live-classes.end"), isDangerous: true, run: () => setDialog("end") }
            : {
                id: "delete",
                label: text("live-classes.delete"),
                isDangerous: true,
                run: () => setDialog("delete"),
              },
        ].filter(({ id }) => (id === "edit" || id === "delete" ? !isLimited : !liveClass.isInRoom))}
      />
      {dialog === "edit" && <ClassForm courseId={courseId} edited={liveClass} onClose={close} />}
      {dialog === "slides" && <AddSlides liveClass={liveClass} onClose={close} />}
      {dialog === "end" && <EndClass classId={classId} onClose={close} />}
      <ConfirmDialog
        title={text("live-classes.deleteTitle", { title })}
        isOpen={dialog === "delete"}
        onClose={close}
        confirmLabel={text("live-classes.delete")}
        cancelLabel={text("cancel")}
        isDanger
        onConfirm={async (key) => {
          await remove.run({ classId }, key);
          history.replace(classesPath(courseId));
          toast(text("live-classes.deleted"));
        }}
      >
        <p>{text("live-classes.deleteHint")}</p>
      </ConfirmDialog>
    </>
  );
}
