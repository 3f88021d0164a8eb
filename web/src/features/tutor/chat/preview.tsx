/** What the tutor would quote for a question that someone is still writing. Nothing is kept in their conversations. */
import { useEffect, useEffectEvent } from "react";
import { wholeAnswer } from "../../../../../src/shared/whole-answer.ts";
import { useStream } from "../../../client/stream.ts";
import { AnswerView } from "./answer.tsx";
import type { About } from "./session.ts";
import "./messages.ts";
import "./turn.css";

export interface TutorPreviewProps {
  readonly courseId: string;
  readonly question: string;
  readonly about: About;
  readonly title: string;
}

/** No one asked for this, so it stays empty if the tutor is unsure, turned off or fails. */
export function TutorPreview({ courseId, question, about, title }: TutorPreviewProps) {
  const { start, chunks } = useStream("tutor.askLlm");
  const ask = useEffectEvent((asked: string) =>
    start({ ...about, courseId, question: asked, preview: true }),
  );
  useEffect(() => ask(question), [question]);
  const answer = wholeAnswer(chunks);
  if (answer.verdict?.outcome !== "quoted" && answer.verdict?.outcome !== "distress") return null;
  const citations = answer.citations.filter(({ role }) => role === "source");
  return (
    <div className="stack-tight">
      <p className="item-title">{title}</p>
      <AnswerView courseId={courseId} answer={{ ...answer, citations }} onFollowLink={() => {}} />
    </div>
  );
}
