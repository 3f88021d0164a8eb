/** Messages within a page. Screen readers announce them when they appear. */
import type { ReactNode } from "react";
import { CallError } from "../client/client.ts";
import { Button } from "./button.tsx";
import { problemText } from "./forms/problem-text.ts";
import { Icon } from "./icon.tsx";
import { type MessageKey, text } from "./text.ts";

export interface NoticeProps {
  readonly tone?: "accent" | "warm" | "danger" | "good";
  readonly title?: string;
  readonly children?: ReactNode;
}

export function Notice({ tone = "accent", title, children }: NoticeProps) {
  return (
    <div className="notice" data-tone={tone} role={tone === "danger" ? "alert" : "status"}>
      {(tone === "danger" || tone === "warm") && <Icon name="warn" />}
      {tone === "good" && <Icon name="check" />}
      <div className="grow stack-tight">
        {title !== undefined && <p className="notice-title">{title}</p>}
        {children}
      </div>
    </div>
  );
}

export interface ErrorNoticeProps {
  readonly error: unknown;
  /** Fields that show their own errors. */
  readonly shownFields?: readonly string[];
  readonly onRetry?: () => void;
  /** What the failure affects, and what people can do about it. */
  readonly children?: ReactNode;
}

/** Explains a failed call. Lists errors of fields that aren't on the page. */
export function ErrorNotice({ error, shownFields = [], onRetry, children }: ErrorNoticeProps) {
  if (error === null || error === undefined) return null;
  const failure = error instanceof CallError ? error : null;
  // A pause for an exam isn't an error, and neither is asking again, or choosing not to change grades.
  if (failure?.code === "closed_book" || failure?.code === "answer_unclear" || failure?.gradeChanges)
    return <Notice>{failure.message}</Notice>;
  const problems = failure?.problems ?? [];
  const unshown = [...new Set(problems.filter(({ field }) => !shownFields.includes(field)).map(problemText))];
  if (problems.length > 0 && unshown.length === 0)
    return <Notice tone="danger" title={text("error.fields", { count: problems.length })} />;
  return (
    <Notice tone="danger" title={text(titleOf(failure))}>
      {failure !== null && failure.message !== "" && unshown.length === 0 && <p>{failure.message}</p>}
      {unshown.length === 1 && <p>{unshown[0]}</p>}
      {unshown.length > 1 && (
        <ul>
          {unshown.map((problem) => (
            <li key={problem}>{problem}</li>
          ))}
        </ul>
      )}
      {failure?.requestId && failure.status >= 500 && (
        <p className="faint">{text("error.requestId", { id: failure.requestId })}</p>
      )}
      {children}
      {onRetry && (
        <div>
          <Button onPress={onRetry}>{text("retry")}</Button>
        </div>
      )}
    </Notice>
  );
}

function titleOf(failure: CallError | null): MessageKey {
  if (failure === null) return "error.bug";
  if (failure.status === 0) return failure.code === "cut_off" ? "error.cutOff" : "error.offline";
  if (failure.isPassing) return "error.busy";
  switch (failure.status) {
    case 401:
      return "error.signedOut";
    case 403:
      return "error.forbidden";
    case 404:
      return "error.notFound";
    case 413:
    case 415:
      return "error.file";
    case 429:
      return "error.tooMany";
    default:
      return failure.status >= 500 ? "error.bug" : "error.refused";
  }
}
