/** The frame of each screen, and what is shown when a game can't be opened. */
import { type KeyboardEvent, type ReactNode, useEffect, useRef } from "react";
import { text } from "../../../ui/text.ts";
import { Emblem } from "./shapes.tsx";

interface SceneProps {
  /** For the style sheet. */
  readonly kind: string;
  readonly title: string;
  /** Comes before the title. */
  readonly top?: ReactNode;
  readonly onKeyDown?: (event: KeyboardEvent) => void;
  readonly children?: ReactNode;
}

/**
 * One screen of a player. It takes the focus when it appears, or gives it to its field, so that screen readers read
 * the title and the element with the id `lead`, and keys work without tabbing.
 */
export function Scene({ kind, title, top, onKeyDown, children }: SceneProps) {
  const main = useRef<HTMLElement>(null);
  useEffect(() => {
    (main.current?.querySelector("input") ?? main.current)?.focus({ preventScroll: true });
    scrollTo(0, 0);
  }, []);
  useTitle(title);
  return (
    <main
      ref={main}
      className="scene"
      data-kind={kind}
      tabIndex={-1}
      aria-labelledby="title lead"
      onKeyDown={onKeyDown}
    >
      {top}
      <h1 id="title">{title}</h1>
      {children}
    </main>
  );
}

export function useTitle(title: string): void {
  useEffect(() => {
    document.title = `${title} · Lyceum`;
  }, [title]);
}

/** Keeps the screen on while the page is visible. Browsers may refuse, for example to save the battery. */
export function useWakeLock(): void {
  useEffect(() => {
    const request = () => void navigator.wakeLock?.request().catch(() => {});
    request();
    document.addEventListener("visibilitychange", request);
    return () => document.removeEventListener("visibilitychange", request);
  }, []);
}

export const signInPath = () => `/sign-in?next=${encodeURIComponent(location.pathname)}`;

export interface Problem {
  readonly code: string;
  readonly message: string;
}

export function Connecting({ problem }: { readonly problem: Problem | null }) {
  return (
    <Scene kind="waiting" title={text("play.connecting")} top={<Emblem />}>
      <p role="status">{problem?.message}</p>
    </Scene>
  );
}

/** Says why, and offers the way on. */
export function ProblemScene({ problem: { code, message } }: { readonly problem: Problem }) {
  const needsSignIn = code === "unauthenticated";
  return (
    <Scene kind="notice" title={text(code === "removed" ? "play.removed" : "play.cantJoin")} top={<Emblem />}>
      <p id="lead">{needsSignIn ? text("play.needsSignIn") : message}</p>
      <a className="action" href={needsSignIn ? signInPath() : "/play"}>
        {text(needsSignIn ? "play.signIn" : "play.otherCode")}
      </a>
      {code === "game_locked" && <a href={location.pathname}>{text("retry")}</a>}
    </Scene>
  );
}

/** News about the connection. It waits a moment before it appears, because most breaks are over by then. */
export function Banner({ message }: { readonly message: string | null }) {
  return <div role="status">{message !== null && <p className="banner">{message}</p>}</div>;
}
