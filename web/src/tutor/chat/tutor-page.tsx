/** The Tutor tab of a course: the chat, next to earlier conversations. */
import { useEffect, useRef } from "react";
import { useMe } from "../../frame/me.ts";
import { AdminModelHint } from "../../models/admin-hint.tsx";
import { useCourse } from "../../shared/course/course-context.ts";
import { IfOpen } from "../../shared/course/if-open.tsx";
import { Button } from "../../ui/button.tsx";
import { EmptyState } from "../../ui/pieces.tsx";
import { useText } from "../../ui/text.ts";
import { Chat } from "./chat.tsx";
import { Conversations } from "./list-conversations.tsx";
import { showPanel } from "./opening.ts";
import { useChatSession } from "./session.ts";

export function TutorPage() {
  return (
    <div className="stack">
      <AdminModelHint />
      <ChatWithHistory />
    </div>
  );
}

function ChatWithHistory() {
  const text = useText();
  const { courseId, mayTeach, myRole } = useCourse();
  const { view } = useMe();
  const { session } = useChatSession(courseId);
  const page = useRef<HTMLDivElement>(null);
  useEffect(() => showPanel(null), []);
  const focus = (selector: string) => page.current?.querySelector<HTMLElement>(selector)?.focus();
  if (view !== null)
    return <EmptyState icon="tutor" title={text("chat.private")} hint={text("chat.privateHint")} />;
  if (myRole !== "student" && !mayTeach) return <EmptyState icon="tutor" title={text("chat.private")} />;
  return (
    <div ref={page} className="tutor-page">
      <Chat key={courseId} courseId={courseId} about={{}} opening={null} />
      <section className="stack-tight" aria-label={text("chat.history")}>
        <IfOpen>
          <Button
            icon="plus"
            onPress={() => {
              session.open(null);
              focus("textarea");
            }}
          >
            {text("chat.new")}
          </Button>
        </IfOpen>
        <Conversations courseId={courseId} onOpened={() => focus(".chat-log")} />
      </section>
    </div>
  );
}
