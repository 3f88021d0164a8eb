/** Questions that students asked the tutor. Instructors can answer each for the whole course. */

import { Link } from "@tanstack/react-router";
import { useState } from "react";
import { Paged } from "../../../app/frame/loaded.tsx";
import type { ReadInput, ReadOutput } from "../../../client/contract.ts";
import { usePages } from "../../../client/data.ts";
import { IfOpen } from "../../../shared/course/if-open.tsx";
import { Markdown } from "../../../shared/markdown/markdown.tsx";
import { Button } from "../../../ui/button.tsx";
import { Badge, EmptyState } from "../../../ui/elements.tsx";
import { Icon } from "../../../ui/icon.tsx";
import { listText } from "../../../ui/list-text.ts";
import { text } from "../../../ui/text.ts";
import { AnswerDialog } from "../course-answers/answer-dialog.tsx";
import { placeName } from "./place-name.ts";

type Asked = ReadOutput<"tutor.listAskedQuestions">["items"][number];

export function AskedQuestions(input: ReadInput<"tutor.listAskedQuestions">) {
  const { courseId, topic, list = "all" } = input;
  const questions = usePages("tutor.listAskedQuestions", input);
  const [answering, setAnswering] = useState<Asked | null>(null);
  return (
    <>
      <Paged of={questions}>
        {(items) =>
          items.length === 0 ? (
            <EmptyState icon="check" title={text(`insights.empty.${list}`)} />
          ) : (
            <ul className="list tutor-asked">
              {items.map((asked) => (
                <li key={asked.key}>
                  <Question asked={asked} showsPlace={topic === undefined} />
                  {asked.courseAnswerId === null ? (
                    <IfOpen>
                      <Button onPress={() => setAnswering(asked)}>{text("courseAnswers.add")}</Button>
                    </IfOpen>
                  ) : (
                    <Link
                      to="/courses/$courseId/tutor/answers/$courseAnswerId"
                      params={{ courseId, courseAnswerId: asked.courseAnswerId }}
                      className="button"
                      data-look="quiet"
                    >
                      <Icon name="check" />
                      {text("insights.seeAnswer")}
                    </Link>
                  )}
                </li>
              ))}
            </ul>
          )
        }
      </Paged>
      {answering !== null && <AnswerDialog start={answering} onClose={() => setAnswering(null)} />}
    </>
  );
}

function Question({ asked, showsPlace }: { readonly asked: Asked; readonly showsPlace: boolean }) {
  const { question, students, names, unhelpful, comments, answer, place } = asked;
  return (
    <div className="grow stack-tight">
      <p className="item-title" dir="auto">
        {question}
      </p>
      <p className="row faint">
        <span>{text("insights.students", { count: students })}</span>
        {names.length > 0 && <span>{listText(names)}</span>}
        {showsPlace && place !== null && <Link to={place.path}>{placeName(place)}</Link>}
        {unhelpful > 0 && <Badge tone="warm">{text("insights.unhelpful", { count: unhelpful })}</Badge>}
      </p>
      {comments.map((comment) => (
        <q key={comment} className="soft">
          {comment}
        </q>
      ))}
      {answer !== "" && (
        <details>
          <summary>{text("insights.tutorsAnswer")}</summary>
          <Markdown source={answer} knownLinks={[]} />
        </details>
      )}
    </div>
  );
}
