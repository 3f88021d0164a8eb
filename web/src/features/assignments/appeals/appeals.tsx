/** Regrade requests, for students and graders. */
import { useState } from "react";
import type { Appeal } from "../../../client/contract.ts";
import { useCommand } from "../../../client/data.ts";
import { forgetDraft } from "../../../client/drafts.ts";
import { useIsOpen } from "../../../shared/course/if-open.tsx";
import { dateTimeIn } from "../../../shared/dates/course-dates.ts";
import { RichTextField } from "../../../shared/editor/rich-text-field.tsx";
import { Markdown } from "../../../shared/markdown/markdown.tsx";
import { Button } from "../../../ui/button.tsx";
import { Draft, hasDraft } from "../../../ui/forms/draft.tsx";
import { Form } from "../../../ui/forms/form.tsx";
import { ErrorNotice, Notice } from "../../../ui/notice.tsx";
import { text } from "../../../ui/text.ts";
import { toast } from "../../../ui/toast.tsx";
import "../messages.ts";

export function AppealThread({ appeal, timeZone }: { readonly appeal: Appeal; readonly timeZone: string }) {
  return (
    <div className="stack-tight">
      <p className="faint">
        {text("appeal.opened")} {dateTimeIn(appeal.openedAt, timeZone)}
      </p>
      <Markdown source={appeal.reason} />
      {appeal.outcome !== null && (
        <>
          <p>
            <strong>{text(`appeal.${appeal.outcome}`)}</strong>
          </p>
          <Markdown source={appeal.answer} />
          {appeal.answeredBy !== null && appeal.answeredAt !== null && (
            <p className="faint">
              {appeal.answeredBy.name}, {dateTimeIn(appeal.answeredAt, timeZone)}
            </p>
          )}
        </>
      )}
    </div>
  );
}

/** The request with the answer form, for graders. */
export function AnswerAppeal({ appeal, timeZone }: { readonly appeal: Appeal; readonly timeZone: string }) {
  const isOpenCourse = useIsOpen();
  const answer = useCommand("assignments.answerAppeal");
  const reopen = useCommand("assignments.reopenAppeal");
  const [said, setSaid] = useState("");
  const { appealId, version } = appeal;
  const draft = `appeal-answer:${appealId}`;
  const send = (outcome: "changed" | "unchanged") =>
    void answer
      .run({ appealId, version, outcome, answer: said })
      .then(() => {
        forgetDraft(draft);
        toast(text("appeal.answered"));
      })
      .catch(() => undefined);
  return (
    <Notice
      tone={appeal.state === "open" ? "warm" : "accent"}
      title={text(appeal.state === "open" ? "appeal.waiting" : "appeal.wasAnswered")}
    >
      <AppealThread appeal={appeal} timeZone={timeZone} />
      <ErrorNotice error={answer.error ?? reopen.error} />
      {!isOpenCourse ? null : appeal.state === "open" ? (
        <Draft name={draft}>
          <RichTextField
            label={text("appeal.answer")}
            hint={text("appeal.answerHint")}
            rows={3}
            maxLength={2_000}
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
              {text("appeal.sayChanged")}
            </Button>
            <Button
              isDisabled={said.trim() === ""}
              isPending={answer.isPending}
              onPress={() => send("unchanged")}
            >
              {text("appeal.sayUnchanged")}
            </Button>
          </div>
        </Draft>
      ) : (
        !appeal.isReopened && (
          <div>
            <Button
              isPending={reopen.isPending}
              onPress={() => void reopen.run({ appealId, version }).catch(() => undefined)}
            >
              {text("appeal.reopen")}
            </Button>
          </div>
        )
      )}
    </Notice>
  );
}

/** The request form, for students. */
export function OpenAppeal({
  submissionId,
  until,
  timeZone,
}: {
  readonly submissionId: string;
  readonly until: number;
  readonly timeZone: string;
}) {
  const open = useCommand("assignments.openAppeal");
  const draft = `appeal:${submissionId}`;
  const [isAsking, setAsking] = useState(() => hasDraft(draft));
  if (!isAsking)
    return (
      <p className="row">
        <Button onPress={() => setAsking(true)}>{text("appeal.ask")}</Button>
        <span className="faint">{text("appeal.until", { when: dateTimeIn(until, timeZone) })}</span>
      </p>
    );
  return (
    <Form
      draft={draft}
      onSubmit={async ({ reason = "" }, key) => {
        await open.run({ submissionId, reason }, key);
        toast(text("appeal.sent"));
      }}
    >
      {({ isPending }) => (
        <>
          <RichTextField
            label={text("appeal.reason")}
            hint={text("appeal.reasonHint")}
            name="reason"
            rows={4}
            maxLength={2_000}
            isRequired
          />
          <div className="row">
            <Button onPress={() => setAsking(false)}>{text("cancel")}</Button>
            <Button type="submit" look="primary" isPending={isPending}>
              {text("appeal.send")}
            </Button>
          </div>
        </>
      )}
    </Form>
  );
}
