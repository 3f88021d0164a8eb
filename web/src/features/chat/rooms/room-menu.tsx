/** Muting a room, blocking someone, and what instructors can do with it. */
import { useNavigate } from "@tanstack/react-router";
import { useState } from "react";
import { command } from "../../../client/client.ts";
import { refresh, useCommand } from "../../../client/data.ts";
import { isOpen, useCourse } from "../../../shared/course/course-context.ts";
import { FormDialog } from "../../../shared/form-dialog.tsx";
import { ConfirmDialog } from "../../../ui/dialog.tsx";
import { TextField } from "../../../ui/forms/fields.tsx";
import { formFor } from "../../../ui/forms/form-for.ts";
import { Menu, type MenuAction } from "../../../ui/menu.tsx";
import { text } from "../../../ui/text.ts";
import { reasonOf, toast } from "../../../ui/toast.tsx";
import type { RoomDetails } from "../chat-room.tsx";
import { MutedStudentsDialog } from "./mute-student.tsx";

const form = formFor("chat.updateRoom", ["name"]);

export function RoomMenu({ room, isBlocked }: Pick<RoomDetails, "room" | "isBlocked">) {
  const course = useCourse();
  const navigate = useNavigate();
  const mute = useCommand("chat.muteRoom");
  const update = useCommand("chat.updateRoom");
  const block = useCommand("chat.blockPerson");
  const [dialog, setDialog] = useState<"rename" | "delete" | "muted" | null>(null);
  const { roomId, courseId, name, isMuted, isClosed } = room;
  if (!isOpen(course)) return null;

  const failed = (error: unknown) => toast(reasonOf(error));
  const toggleMuted = () =>
    mute.run({ roomId, isMuted: !isMuted }).then(() => isMuted || toast(text("rooms.mutedToast")), failed);
  const toggleBlocked = () =>
    block
      .run({ roomId, isBlocked: !isBlocked })
      .then(() => toast(text(isBlocked ? "rooms.unblockedToast" : "rooms.blockedToast", { name })), failed);
  async function remove(key: string) {
    await command("chat.deleteRoom", { roomId }, key);
    await refresh();
    await navigate({ to: "/courses/$courseId/chat", params: { courseId }, replace: true });
  }
  const actions: MenuAction[] = [
    { id: "mute", label: text(isMuted ? "rooms.unmute" : "rooms.mute"), run: () => void toggleMuted() },
  ];
  if (room.kind === "direct")
    actions.push({
      id: "block",
      label: text(isBlocked ? "rooms.unblock" : "rooms.block", { name }),
      run: () => void toggleBlocked(),
    });
  else if (course.mayTeach)
    actions.push({ id: "muted", label: text("muting.list"), run: () => setDialog("muted") });
  if (course.mayTeach && room.kind === "course")
    actions.push(
      { id: "rename", label: text("rooms.rename"), run: () => setDialog("rename") },
      {
        id: "close",
        label: text(isClosed ? "rooms.reopen" : "rooms.close"),
        run: () => void update.run({ roomId, isClosed: !isClosed }).catch(failed),
      },
      { id: "delete", label: text("rooms.delete"), isDangerous: true, run: () => setDialog("delete") },
    );
  return (
    <>
      <Menu label={text("rooms.actions", { name })} actions={actions} />
      {dialog === "muted" && <MutedStudentsDialog courseId={courseId} onClose={() => setDialog(null)} />}
      {dialog === "rename" && (
        <FormDialog
          form={form}
          title={text("rooms.rename")}
          draft={`chat-room-name:${roomId}`}
          given={{ roomId }}
          onClose={() => setDialog(null)}
        >
          <TextField {...form.field("name")} label={text("rooms.name")} defaultValue={name} autoFocus />
        </FormDialog>
      )}
      <ConfirmDialog
        title={text("rooms.deleteTitle", { name })}
        isOpen={dialog === "delete"}
        isDanger
        confirmLabel={text("rooms.delete")}
        cancelLabel={text("cancel")}
        onClose={() => setDialog(null)}
        onConfirm={remove}
      >
        <p>{text("rooms.deleteHint")}</p>
      </ConfirmDialog>
    </>
  );
}
