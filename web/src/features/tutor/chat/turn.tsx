/** A question and its answer, with what people can do next. */

import { useRead } from "../../../client/data.ts";
import { PlaceLink, places } from "../../../shared/links/place-link.tsx";
import { Button } from "../../../ui/button.tsx";
import { Icon } from "../../../ui/icon.tsx";
import { ErrorNotice, Notice } from "../../../ui/notice.tsx";
import { type MessageKey, text } from "../../../ui/text.ts";
import { AnswerView } from "./answer.tsx";
import { AnswerActions, stageLabel } from "./answer-actions.tsx";
import { AskConsent } from "./ask-consent.tsx";
import type { About, Question } from "./session.ts";
import type { ShownTurn } from "./shown-turns.ts";
import "./turn.css";

export interface TurnProps {
  readonly turn: ShownTurn;
  readonly isLast: boolean;
  readonly courseId: string;
  readonly about: About;
  /** Null while no question can be asked. */
  readonly onAsk: ((question: Question) => void) | null;
  readonly onFollowLink: () => void;
}

export function TurnView(props: TurnProps) {
  const { turn, onAsk, onFollowLink } = props;
  const { answer, live } = turn;
  const retry = onAsk && (() => onAsk(turn));
  const note = noteOf(turn);
  const isExample = answer.verdict?.isExample === true;
  const reason = live?.chunks.flatMap((chunk) => chunk.note ?? chunk.restart?.reason ?? []).at(-1);
  return (
    <article className="chat-turn">
      <div className="chat-question" dir="auto">
        <span className="visually-hidden">{text("chat.you")}</span>
        {turn.selection !== "" && <q className="chat-selection">{turn.selection}</q>}
        <p className="preserve">{turn.question}</p>
        {turn.attachment?.photoUrl && <img className="chat-photo" src={turn.attachment.photoUrl} alt="" />}
        {turn.attachment !== null && (
          <p className="chat-file">
            <Icon name="file" />
            {turn.attachment.file.fileName}
          </p>
        )}
      </div>
      {isExample ? (
        <Notice>{text("chat.example")}</Notice>
      ) : (
        <span className="visually-hidden">{text("chat.tutorSays")}</span>
      )}
      {reason && !live?.chunks.some(({ consent }) => consent === "hosted_models") && (
        <p className="chat-note">{reason}</p>
      )}
      {live?.chunks.map(
        ({ consent }) => consent && <AskConsent key={consent} purpose={consent} onAllowed={retry} />,
      )}
      {(answer.text + answer.explanation !== "" || answer.citations.length > 0) && (
        <AnswerView courseId={props.courseId} answer={answer} onFollowLink={onFollowLink} />
      )}
      {live?.isRunning ? (
        <Working turn={turn} />
      ) : live?.error != null ? (
        <ErrorNotice error={live.error} {...(retry && { onRetry: retry })} />
      ) : (
        <>
          {note !== null && <p className="chat-note">{text(note)}</p>}
          <NextSteps {...props} />
          {answer.verdict?.outcome !== "distress" && !isExample && (
            <AnswerActions turn={turn} onRetry={retry} />
          )}
        </>
      )}
    </article>
  );
}

function noteOf({ answer, stored, live }: ShownTurn): MessageKey | null {
  if (stored?.isWithdrawn) return "chat.withdrawn";
  if (live?.isStopped) return "chat.stopped";
  if (answer.verdict === null) return "chat.unfinished";
  if (live?.chunks.some(({ saved }) => saved === false)) return "chat.notSaved";
  // The stored turn can be a moment behind the one that has just arrived.
  const isUnfinished = answer.verdict.isUnfinished && !live?.chunks.some(({ verdict }) => verdict);
  if (isUnfinished && answer.verdict.outcome !== "distress") return "chat.unfinished";
  if (answer.verdict.outcome !== "school_facts" || live !== undefined) return null;
  return answer.text + answer.explanation === "" ? "chat.notKept" : "chat.personal";
}

function Working({ turn: { live, attachment } }: { readonly turn: ShownTurn }) {
  const stage = live?.chunks.findLast((chunk) => chunk.stage !== undefined)?.stage;
  const place = live?.chunks.findLast((chunk) => chunk.queue !== undefined)?.queue?.place ?? 0;
  if (place > 0)
    return <p className="chat-working">{place === 1 ? text("chat.next") : text("chat.inLine", { place })}</p>;
  const atFirst = text(attachment === null ? "chat.thinking" : "chat.readingFile");
  return <p className="chat-working">{stage === undefined ? atFirst : stageLabel(stage)}</p>;
}

function NextSteps({ turn, isLast, courseId, about, onAsk, onFollowLink }: TurnProps) {
  const { choices, links, verdict } = turn.answer;
  const isStudent = useRead("courses.getCourse", { courseId }).data?.myRole === "student";
  const offersInstructor =
    isStudent && (verdict?.offersInstructor === true || turn.stored?.rating === "unhelpful");
  const question = [turn.question, turn.selection.replaceAll(/^(?=.)/gm, "> ")].join("\n\n").trim();
  // The question goes in the URL's fragment, which no server or proxy logs. People in distress get an empty form, to choose their
  // own words.
  const filledIn = verdict?.outcome === "distress" ? "" : `#${new URLSearchParams({ question })}`;
  return (
    <div className="chat-choices">
      {verdict?.isTruncated && isLast && (
        <Button
          look="primary"
          isDisabled={onAsk === null}
          onPress={() => onAsk?.({ question: text("chat.continue"), selection: "", attachment: null })}
        >
          {text("chat.continue")}
        </Button>
      )}
      {offersInstructor && (
        <PlaceLink
          look="primary"
          icon="thread"
          href={
            places.ask(courseId, { materialId: about.materialId, assignmentId: about.assignmentId }) +
            filledIn
          }
          onClick={onFollowLink}
        >
          {text("chat.askInstructor")}
        </PlaceLink>
      )}
      {links.map(({ label, path }) => (
        <PlaceLink key={label + path} look="plain" icon="next" href={path} onClick={onFollowLink}>
          {label}
        </PlaceLink>
      ))}
      {choices.map((choice) => (
        <Button
          key={choice.question}
          isDisabled={onAsk === null}
          onPress={() => onAsk?.({ question: choice.question, selection: "", attachment: null })}
        >
          {choice.label}
        </Button>
      ))}
    </div>
  );
}
