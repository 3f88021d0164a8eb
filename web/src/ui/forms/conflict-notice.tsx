/** Someone else has saved in the meantime. People choose before anything is replaced. */
import { type ReactNode, useEffect, useRef } from "react";
import { Button } from "../button.tsx";
import { Notice } from "../notice.tsx";
import { text } from "../text.ts";

export interface ConflictNoticeProps {
  readonly title: string;
  /** What the other person has changed. */
  readonly children: ReactNode;
  readonly onKeepMine: () => void;
  readonly onUseTheirs: () => void;
}

export function ConflictNotice({ title, children, onKeepMine, onUseTheirs }: ConflictNoticeProps) {
  return (
    <InView>
      <Notice tone="warm" title={title}>
        {children}
        <div className="row">
          <Button onPress={onKeepMine}>{text("keepMine")}</Button>
          <Button onPress={onUseTheirs}>{text("useTheirs")}</Button>
        </div>
      </Notice>
    </InView>
  );
}

/** Scrolls to a message and moves the focus there. The button that people pressed may be far below it. */
export function InView({ children }: { readonly children: ReactNode }) {
  const place = useRef<HTMLDivElement>(null);
  useEffect(() => {
    place.current?.scrollIntoView({ block: "center" });
    place.current?.focus({ preventScroll: true });
  }, []);
  return (
    <div ref={place} tabIndex={-1}>
      {children}
    </div>
  );
}
