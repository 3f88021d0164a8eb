/** What remains of a class: its materials, whiteboard, polls, questions and chat, and for hosts the attendance. */
import { useRef, useState } from "react";
import { pathOf } from "../../../client/client.ts";
import { useRead } from "../../../client/data.ts";
import { IfOpen } from "../../../shared/course/if-open.tsx";
import { lazyPart } from "../../../shared/lazy-part.ts";
import { PlaceLink } from "../../../shared/links/place-link.tsx";
import { Button } from "../../../ui/button.tsx";
import { Badge } from "../../../ui/elements.tsx";
import { Icon } from "../../../ui/icon.tsx";
import { text } from "../../../ui/text.ts";
import { BoardPicture, pageOfShape } from "../board/board-picture.tsx";
import type { LiveClass, Shape } from "../classes.ts";
import { useQuestionReport } from "../live/report-question.tsx";
import { AddToMaterials } from "./add-to-materials.tsx";
import { Attendance } from "./list-attendance.tsx";
import { PollBars } from "./poll-bars.tsx";

const ChatRoom = lazyPart(async () => (await import("../../chat/chat-room.tsx")).ChatRoom);

export function AfterClass({ liveClass }: { readonly liveClass: LiveClass }) {
  const { classId, canHost, notes, recording, slides, chatRoomId } = liveClass;
  const [isAdding, setAdding] = useState(false);
  const picture = useRef<SVGSVGElement>(null);
  const board = useRead("live-classes.getBoard", { classId }).data;
  const shapes: Shape[] = JSON.parse(board?.shapesJson ?? "[]");
  return (
    <>
      <div className="row">
        {canHost && board !== undefined && (notes === null || recording === null) && (
          <IfOpen>
            <Button look={notes === null ? "primary" : "plain"} icon="plus" onPress={() => setAdding(true)}>
              {text(notes === null ? "live-classes.after.add" : "live-classes.after.addRecording")}
            </Button>
          </IfOpen>
        )}
        {recording && (
          <PlaceLink href={recording.path} look="plain" icon="play">
            {text("live-classes.after.recording")}
          </PlaceLink>
        )}
        {notes && (
          <PlaceLink href={notes.path} look="plain" icon="file">
            {text("live-classes.after.notes")}
          </PlaceLink>
        )}
        {slides && (
          <a
            className="button"
            data-look="plain"
            href={`${pathOf("live-classes.downloadSlides")}?classId=${classId}`}
            download
          >
            <Icon name="download" />
            <span>{text("live-classes.after.slides")}</span>
          </a>
        )}
        {!canHost && !recording && !notes && <p className="soft">{text("live-classes.hasEnded")}</p>}
      </div>
      <div className="class-after">
        <div className="stack-wide">
          {shapes.length > 0 && (
            <section className="section" aria-labelledby="board">
              <h2 id="board">{text("live-classes.shows.board")}</h2>
              <BoardPicture
                ref={picture}
                shapes={shapes}
                firstPage={1}
                pageCount={Math.max(...shapes.map(pageOfShape))}
              />
            </section>
          )}
          <Results classId={classId} />
          {canHost && <Attendance classId={classId} />}
        </div>
        {chatRoomId !== null && (
          <section className="section" aria-labelledby="chat">
            <h2 id="chat">{text("live-classes.chat")}</h2>
            <div className="class-transcript">
              <ChatRoom roomId={chatRoomId} />
            </div>
          </section>
        )}
      </div>
      {isAdding && (
        <AddToMaterials liveClass={liveClass} picture={picture} onClose={() => setAdding(false)} />
      )}
    </>
  );
}

function Results({ classId }: { readonly classId: string }) {
  const { polls = [], questions = [] } = useRead("live-classes.getClassResults", { classId }).data ?? {};
  const report = useQuestionReport();
  return (
    <>
      {report.dialog}
      {polls.length > 0 && (
        <section className="section" aria-labelledby="polls">
          <h2 id="polls">{text("live-classes.polls")}</h2>
          {polls.map(({ pollId, question, options }) => (
            <div key={pollId} className="class-card">
              <h3 dir="auto">{question}</h3>
              <PollBars options={options} />
            </div>
          ))}
        </section>
      )}
      {questions.length > 0 && (
        <section className="section" aria-labelledby="questions">
          <h2 id="questions">{text("live-classes.questions")}</h2>
          <ul className="list">
            {questions.map(({ questionId, text: question, votes, isAnswered }) => (
              <li key={questionId}>
                <div className="grow">
                  <p dir="auto">{question}</p>
                  <p className="faint">{text("live-classes.votes", { count: votes })}</p>
                </div>
                <Badge tone={isAnswered ? "good" : "warm"}>
                  {text(isAnswered ? "live-classes.question.answered" : "live-classes.question.open")}
                </Badge>
                {report.menuFor(questionId, question)}
              </li>
            ))}
          </ul>
        </section>
      )}
    </>
  );
}
