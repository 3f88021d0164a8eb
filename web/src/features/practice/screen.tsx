/** The layout of rounds, flashcards and the onboarding: one thing at a time, with its buttons under the thumb. */
import { Link } from "@tanstack/react-router";
import { type ReactNode, useEffect, useRef } from "react";
import { CallError } from "../../client/client.ts";
import { PageTitle, Skeleton } from "../../ui/elements.tsx";
import { Icon, type IconName } from "../../ui/icon.tsx";
import { ErrorNotice, Notice } from "../../ui/notice.tsx";
import { text } from "../../ui/text.ts";
import "./messages.ts";
import "./screen.css";

interface ScreenProps {
  readonly title: string;
  /** Where the close button leads. */
  readonly exit: string;
  readonly progress?: { readonly done: number; readonly total: number } | undefined;
  readonly children: ReactNode;
}

export function Screen({ title, exit, progress, children }: ScreenProps) {
  return (
    <div className="practice-screen">
      <header className="practice-top">
        <Link to={exit} className="button" data-look="quiet" data-size="icon" aria-label={text("close")}>
          <Icon name="close" />
        </Link>
        <div className="visually-hidden">
          <PageTitle title={title} />
        </div>
        {progress && (
          <div
            className="practice-progress"
            role="progressbar"
            aria-label={title}
            aria-valuemax={progress.total}
            aria-valuenow={progress.done}
            aria-valuetext={text("practice.progress", progress)}
          >
            <div style={{ inlineSize: `${(100 * progress.done) / Math.max(1, progress.total)}%` }} />
          </div>
        )}
      </header>
      {children}
    </div>
  );
}

/** The heading of one step. It takes the focus, so that keyboards and screen readers start there. */
export function StepHeading({
  className,
  children,
}: {
  readonly className?: string;
  readonly children: ReactNode;
}) {
  const heading = useRef<HTMLHeadingElement>(null);
  useEffect(() => {
    heading.current?.focus({ preventScroll: true });
    scrollTo(0, 0);
  }, []);
  return (
    <h2 ref={heading} tabIndex={-1} className={className}>
      {children}
    </h2>
  );
}

/** Stays at the bottom of the screen. */
export function Footer({
  tone,
  children,
}: {
  readonly tone?: "good" | "warm";
  readonly children: ReactNode;
}) {
  return (
    <div className="practice-footer" data-tone={tone}>
      <div className="practice-column">{children}</div>
    </div>
  );
}

interface FinishProps {
  readonly icon: IconName;
  readonly title: string;
  readonly lead: string;
  readonly children?: ReactNode;
}

/** The end of a round or a session. */
export function Finish({ icon, title, lead, children }: FinishProps) {
  return (
    <div className="practice-column practice-body practice-finish">
      <span className="practice-medal">
        <Icon name={icon} />
      </span>
      <StepHeading>{title}</StepHeading>
      <p className="soft">{lead}</p>
      {children}
    </div>
  );
}

/** A pause for an exam, or a skill without questions, isn't an error. */
export function Problem({ error, onRetry }: { readonly error: unknown; readonly onRetry: () => void }) {
  if (error instanceof CallError && (error.code === "closed_book" || error.code === "nothing_to_practice"))
    return (
      <Notice title={text(`practice.problem.${error.code}`)}>
        <p>{error.message}</p>
      </Notice>
    );
  return <ErrorNotice error={error} onRetry={onRetry} />;
}

/** What a screen shows while its data loads. */
export function Waiting({ error, onRetry }: Parameters<typeof Problem>[0]) {
  return (
    <div className="practice-column practice-body">
      {error === null ? <Skeleton lines={4} /> : <Problem error={error} onRetry={onRetry} />}
    </div>
  );
}
