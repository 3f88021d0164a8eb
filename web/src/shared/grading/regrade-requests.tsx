/** Regrade requests for any kind of work, for students and graders. */
import { useState } from "react";
import type { RegradeThread } from "../../client/contract.ts";
import { forgetDraft } from "../../client/drafts.ts";
import { Button } from "../../ui/button.tsx";
import { dateTimeText } from "../../ui/elements.tsx";
import { Draft, hasDraft } from "../../ui/forms/draft.tsx";
import { TextField } from "../../ui/forms/fields.tsx";
import { Form } from "../../ui/forms/form.tsx";
import { formFor, limitOf } from "../../ui/forms/form-for.ts";
import { Notice } from "../../ui/notice.tsx";
import { text } from "../../ui/text.ts";
import { toast } from "../../ui/toast.tsx";
import { IfOpen } from "../course/if-open.tsx";
import { dateTimeIn } from "../dates/course-dates.ts";
import { RichTextField } from "../editor/rich-text-field.tsx";
import { Markdown } from "../markdown/markdown.tsx";
import "./team-messages.ts";

const form = formFor("assignments.openRegradeRequest", ["reason"]);

/** In the course's time zone, on pages that use it. */
const timeText = (at: number, timeZone: string | undefined) =>
  timeZone === undefined ? dateTimeText(at) : dateTimeIn(at, timeZone);

interface ThreadProps {
  readonly request: RegradeThread;
  readonly timeZone: string | undefined;
}

function Thread({ request, timeZone }: ThreadProps) {
  const { openedAt, reason, outcome, answer, answeredBy, answeredAt } = request;
  return (
    <div className="stack-tight">
      <p className="faint">
        {text("regradeRequest.opened")} {timeText(openedAt, timeZone)}
      </p>
      <Markdown source={reason} />
      {outcome !== null && (
        <p>
          <strong>{text(`regradeRequest.${outcome}`)}</strong>
        </p>
      )}
      {answer !== "" && <Markdown source={answer} />}
      {answeredBy !== null && answeredAt !== null && (
        <p className="faint">
          {answeredBy.name}, {timeText(answeredAt, timeZone)}
        </p>
      )}
    </div>
  );
}

/** The grader's answer to the request that has waited longest. Their form sends it, with the new grade or without. */
export function useRegradeReply(requests: readonly RegradeThread[]) {
  const open = requests.findLast(({ state }) => state === "open");
  const [answer, setAnswer] = useState("");
  const draft = `regrade-request-answer:${open?.regradeRequestId}`;
  return {
    requests,
    open,
    answer,
    setAnswer,
    draft,
    /** To spread into the command that saves the grade. */
    accepts: open && { accepts: { regradeRequestId: open.regradeRequestId, answer } },
    /** Call it once the answer is sent. */
    settle() {
      if (open === undefined) return;
      forgetDraft(draft);
      setAnswer("");
      toast(text("regradeRequest.answered"));
    },
  };
}

interface RequestsToAnswerProps {
  readonly reply: ReturnType<typeof useRegradeReply>;
  readonly timeZone?: string;
  readonly onReopen: (request: Pick<RegradeThread, "regradeRequestId" | "version">) => void;
}

/** The requests about one paper, with the field for the answer. */
export function RequestsToAnswer({ reply, timeZone, onReopen }: RequestsToAnswerProps) {
  return reply.requests.map((request) => {
    const { regradeRequestId, version, state, isReopened } = request;
    if (state === "answered")
      return (
        <details key={regradeRequestId} className="grade-more">
          <summary>{text("regradeRequest.wasAnswered")}</summary>
          <div className="stack-tight">
            <Thread request={request} timeZone={timeZone} />
            {!isReopened && (
              <div>
                <Button onPress={() => onReopen({ regradeRequestId, version })}>
                  {text("regradeRequest.reopen")}
                </Button>
              </div>
            )}
          </div>
        </details>
      );
    return (
      <Notice key={regradeRequestId} tone="warm" title={text("regradeRequest.waiting")}>
        <Thread request={request} timeZone={timeZone} />
        {request === reply.open && (
          <Draft name={reply.draft}>
            <TextField
              label={text("regradeRequest.answer")}
              hint={text("regradeRequest.replyHint")}
              rows={2}
              maxLength={limitOf("assignments.answerRegradeRequest", "answer")}
              value={reply.answer}
              onChange={reply.setAnswer}
            />
          </Draft>
        )}
      </Notice>
    );
  });
}

interface MyRegradeRequestsProps {
  /** The submission or answer. */
  readonly id: string;
  readonly requests: readonly RegradeThread[];
  /** Until when the student can ask. Null if they can't. */
  readonly until: number | null;
  readonly timeZone?: string;
  readonly onRequest: (reason: string, key: string) => Promise<unknown>;
}

/** A student's requests with their answers, and the form for a new one. */
export function MyRegradeRequests({ id, requests, until, timeZone, onRequest }: MyRegradeRequestsProps) {
  const draft = `regradeRequest:${id}`;
  const [isAsking, setAsking] = useState(() => hasDraft(draft));
  async function send({ reason }: { readonly reason: string }, key: string) {
    await onRequest(reason, key);
    setAsking(false);
    toast(text("regradeRequest.sent"));
  }
  return (
    <>
      {requests.map((request) => (
        <Notice
          key={request.regradeRequestId}
          title={text(
            request.state === "open" ? "regradeRequest.mineWaiting" : "regradeRequest.mineAnswered",
          )}
        >
          <Thread request={request} timeZone={timeZone} />
        </Notice>
      ))}
      {until !== null && (
        <IfOpen>
          {isAsking ? (
            <Form form={form} draft={draft} onSubmit={send}>
              {({ isPending }) => (
                <>
                  <RichTextField
                    {...form.field("reason")}
                    label={text("regradeRequest.reason")}
                    hint={text("regradeRequest.reasonHint")}
                    rows={4}
                  />
                  <div className="row">
                    <Button onPress={() => setAsking(false)}>{text("cancel")}</Button>
                    <Button type="submit" look="primary" isPending={isPending}>
                      {text("regradeRequest.send")}
                    </Button>
                  </div>
                </>
              )}
            </Form>
          ) : (
            <p className="row">
              <Button onPress={() => setAsking(true)}>{text("regradeRequest.ask")}</Button>
              <span className="faint">
                {text("regradeRequest.until", { when: timeText(until, timeZone) })}
              </span>
            </p>
          )}
        </IfOpen>
      )}
    </>
  );
}
