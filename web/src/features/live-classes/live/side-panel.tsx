/** Next to the stage, or below it on a phone: the poll, the chat, questions and people. */
import { useState } from "react";
import { Segments } from "../../../ui/segments.tsx";
import { text } from "../../../ui/text.ts";
import { ChatRoom } from "../../chat/chat-room.tsx";
import { useClass } from "./class-context.ts";
import { People, RaisedHands } from "./people.tsx";
import { Poll } from "./poll.tsx";
import { Questions } from "./questions.tsx";

export function SidePanel() {
  const { liveClass, view, me } = useClass();
  const [tab, setTab] = useState<"chat" | "questions" | "people">("chat");
  const questionCount = view.questions.length;
  return (
    <section className="class-side" aria-label={text("live-classes.side")}>
      <div className="class-alerts" aria-live="polite">
        {me.host !== undefined && <RaisedHands />}
        {view.poll !== null && <Poll key={view.poll.pollId} poll={view.poll} />}
      </div>
      <Segments
        label={text("live-classes.side")}
        value={tab}
        onChange={setTab}
        options={[
          { value: "chat", label: text("live-classes.chat") },
          {
            value: "questions",
            label:
              questionCount === 0
                ? text("live-classes.questions")
                : text("live-classes.questionCount", { count: questionCount }),
          },
          { value: "people", label: text("live-classes.peopleCount", { count: view.presentCount }) },
        ]}
      />
      {/* It stays, so that a half-written message isn't lost. */}
      <div className="class-panel" hidden={tab !== "chat"}>
        {liveClass.chatRoomId !== null && <ChatRoom roomId={liveClass.chatRoomId} />}
      </div>
      <div className="class-panel" hidden={tab !== "questions"}>
        <Questions />
      </div>
      {tab === "people" && (
        <div className="class-panel">
          <People />
        </div>
      )}
    </section>
  );
}
