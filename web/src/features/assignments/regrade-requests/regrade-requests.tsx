/** Regrade requests, for students and graders. */
import { useState } from "react";
import type { RegradeRequest } from "../../../client/contract.ts";
import { useCommand } from "../../../client/data.ts";
import { forgetDraft } from "../../../client/drafts.ts";
import { useIsOpen } from "../../../shared/course/if-open.tsx";
import { dateTimeIn } from "../../../shared/dates/course-dates.ts";
import { RichTextField } from "../../../shared/editor/rich-text-field.tsx";
import { Markdown } from "../../../shared/markdown/markdown.tsx";
import { Button } from "../../../ui/button.tsx";
import { Draft, hasDraft } from "../../../ui/forms/draft.tsx";
import { Form } from "../../../ui/forms/form.tsx";
import { formFor, limitOf } from "../../../ui/forms/form-for.ts";
import { ErrorNotice, Notice } from "../../../ui/notice.tsx";
import { text } from "../../../ui/text.ts";
import { toast } from "../../../ui/toast.tsx";
import "../messages.ts";

const form = formFor("assignments.openRegradeRequest", ["reason"]);

export function RegradeRequestThread({
  regradeRequest,
  timeZone,
}: {
  readonly regradeRequest: RegradeRequest;
  readonly timeZone: string;
}) {
  return (
    <div className="stack-tight">
      <p className="faint">
        {text("regradeRequest.opened")} {dateTimeIn(regradeRequest.openedAt, timeZone)}
      </p>
      <Markdown source={regradeRequest.reason} />
      {regradeRequest.outcome !== null && (
        <>
          <p>
            <strong>{text(`regradeRequest.${regradeRequest.outcome}`)}</strong>
          </p>
          <Markdown source={regradeRequest.answer} />
          {regradeRequest.answeredBy !== null && regradeRequest.answeredAt !== null && (
            <p className="faint">
              {regradeRequest.answeredBy.name}, {dateTimeIn(regradeRequest.answeredAt, timeZone)}
            </p>
          )}
        </>
      )}
    </div>
  );
}

/** The request with the answer form, for graders. */
export function AnswerRegradeRequest({
  regradeRequest,
  timeZone,
}: {
  readonly regradeRequest: RegradeRequest;
  readonly timeZone: string;
}) {
  const isOpenCourse = useIsOpen();
  const answer = useCommand("assignments.answerRegradeRequest");
  const reopen = useCommand("assignments.reopenRegradeRequest");
  const [said, setSaid] = useState("");
  const { regradeRequestId, version } = regradeRequest;
  const draft = `regrade-request-answer:${regradeRequestId}`;
  const send = (outcome: "changed" | "unchanged") =>
    void answer
      .run({ regradeRequestId, version, outcome, answer: said })
      .then(() => {
        forgetDraft(draft);
        toast(text("regradeRequest.answered"));
      })
      .catch(() => undefined);
  return (
    <Notice
      tone={regradeRequest.state === "open" ? "warm" : "accent"}
      title={text(regradeRequest.state === "open" ? "regradeRequest.waiting" : "regradeRequest.wasAnswered")}
    >
      <RegradeRequestThread regradeRequest={regradeRequest} timeZone={timeZone} />
      <ErrorNotice error={answer.error ?? reopen.error} />
      {!isOpenCourse ? null : regradeRequest.state === "open" ? (
        <Draft name={draft}>
          <RichTextField
            label={text("regradeRequest.answer")}
            hint={text("regradeRequest.answerHint")}
            rows={3}
            maxLength={limitOf("assignments.answerRegradeRequest", "answer")}
            value={said}
            onChange={setSaid}
            isRequired
          />
          <div className="row">
            <Button
              isDisabled={said.trim() === ""}
              isPending={answer.isPending}
              onPress={() => send("changed")}
            >
              {text("regradeRequest.sayChanged")}
            </Button>
            <Button
              isDisabled={said.trim() === ""}
              isPending={answer.isPending}
              onPress={() => send("unchanged")}
            >
              {text("regradeRequest.sayUnchanged")}
            </Button>
          </div>
        </Draft>
      ) : (
        !regradeRequest.isReopened && (
          <div>
            <Button
              isPending={reopen.isPending}
              onPress={() => void reopen.run({ regradeRequestId, version }).catch(() => undefined)}
            >
              {text("regradeRequest.reopen")}
            </Button>
          </div>
        )
      )}
    </Notice>
  );
}

/** The request form, for students. */
export function OpenRegradeRequest({
  submissionId,
  until,
  timeZone,
}: {
  readonly submissionId: string;
  readonly until: number;
  readonly timeZone: string;
}) {
  const draft = `regradeRequest:${submissionId}`;
  const [isAsking, setAsking] = useState(() => hasDraft(draft));
  if (!isAsking)
    return (
      <p className="row">
        <Button onPress={() => setAsking(true)}>{text("regradeRequest.ask")}</Button>
        <span className="faint">{text("regradeRequest.until", { when: dateTimeIn(until, timeZone) })}</span>
      </p>
    );
  return (
    <Form
      form={form}
      draft={draft}
      given={{ submissionId }}
      onDone={() => toast(text("regradeRequest.sent"))}
    >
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
  );
}
