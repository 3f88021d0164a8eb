/** The buttons below the stage: microphone, camera, screen and hand, and what hosts decide for everyone. */
import { useState } from "react";
import { useCommand } from "../../../client/data.ts";
import { Button } from "../../../ui/button.tsx";
import { Menu, type MenuAction } from "../../../ui/menu.tsx";
import { text } from "../../../ui/text.ts";
import { reasonOf, toast } from "../../../ui/toast.tsx";
import { ClassForm } from "../class/class-form.tsx";
import { MeetingLink } from "../class/lobby.tsx";
import { useClass } from "./class-context.ts";
import { OpenPoll } from "./poll.tsx";

const icons = {
  microphone: ["microphoneOff", "microphone"],
  camera: ["cameraOff", "camera"],
  screen: ["screen", "screen"],
} as const;

export function Controls() {
  const { liveClass, view, me, send, call } = useClass();
  // Phones can't share their screen.
  const sources = call.allowed.filter(
    (source) => source !== "screen" || "getDisplayMedia" in (navigator.mediaDevices ?? {}),
  );
  return (
    <div className="class-controls">
      {sources.map((source) => {
        const isOn = call.isOn[source];
        return (
          <Button
            key={source}
            icon={icons[source][isOn ? 1 : 0]}
            data-on={isOn}
            onPress={() => void call.actions?.turn(source, !isOn)}
          >
            {isOn ? text(`live-classes.${source}.stop`) : text(`live-classes.${source}.start`)}
          </Button>
        );
      })}
      {view.shows !== "people" && <MeetingLink url={liveClass.meetingUrl} />}
      {me.host === undefined ? (
        <Button
          icon="hand"
          data-on={me.isHandRaised}
          onPress={() => void send("raiseHand", { isRaised: !me.isHandRaised })}
        >
          {text(me.isHandRaised ? "live-classes.lowerHand" : "live-classes.raiseHand")}
        </Button>
      ) : (
        <HostControls />
      )}
      {call.isConnected && sources.length === 0 && <p className="faint">{text("live-classes.listening")}</p>}
    </div>
  );
}

function HostControls() {
  const { liveClass, view, send } = useClass();
  const { studentsSpeak, studentsDraw } = view;
  const [dialog, setDialog] = useState<"poll" | "edit" | null>(null);
  const close = () => setDialog(null);
  const mute = useMute();
  const audio: MenuAction[] = [
    { id: "mute", label: text("live-classes.muteAll"), run: () => mute() },
    {
      id: "speak",
      label: text(studentsSpeak ? "live-classes.speak.forbid" : "live-classes.speak.allow"),
      run: () => void send("setStage", { studentsSpeak: !studentsSpeak }),
    },
  ];
  return (
    <>
      <Button icon="poll" onPress={() => setDialog("poll")}>
        {text("live-classes.poll.new")}
      </Button>
      <Menu
        label={text("live-classes.hostControls")}
        button={{ text: text("live-classes.hostControls"), icon: "settings" }}
        actions={[
          ...(liveClass.hasVideo ? audio : []),
          {
            id: "draw",
            label: text(studentsDraw ? "live-classes.draw.forbid" : "live-classes.draw.allow"),
            run: () => void send("setStage", { studentsDraw: !studentsDraw }),
          },
          { id: "edit", label: text("live-classes.editDuring"), run: () => setDialog("edit") },
        ]}
      />
      {dialog === "poll" && <OpenPoll onClose={close} />}
      {dialog === "edit" && <ClassForm courseId={liveClass.courseId} edited={liveClass} onClose={close} />}
    </>
  );
}

/** Returns a function that mutes one student, or all. */
export function useMute(): (personId?: string) => void {
  const { classId } = useClass().liveClass;
  const { run } = useCommand("live-classes.muteStudents");
  return (personId) =>
    void run({ classId, ...(personId === undefined ? {} : { personId }) }).then(
      () => toast(text(personId === undefined ? "live-classes.mutedAll" : "live-classes.muted")),
      (error) => toast(reasonOf(error)),
    );
}
