/** Someone else has saved the page in the meantime. Shows their changes and lets people choose. Nothing typed is lost. */
import { Button } from "../../ui/button.tsx";
import { InView } from "../../ui/forms/conflict-notice.tsx";
import { Notice } from "../../ui/notice.tsx";
import { text } from "../../ui/text.ts";
import { differences, merged } from "./page-merge.ts";
import "../messages.ts";
import "./page-conflict.css";

export interface PageConflictProps {
  readonly conflict: { readonly base: string; readonly theirs: string; readonly revision: number };
  readonly mine: string;
  /** The title, if it's not about a page. */
  readonly title?: string;
  /** Called with the final text and the revision that it replaces. */
  readonly onSettle: (text: string, revision: number) => void;
}

export function PageConflict({ conflict, mine, title, onSettle }: PageConflictProps) {
  const { base, theirs, revision } = conflict;
  const both = merged(base, mine, theirs);
  return (
    <InView>
      <Notice tone="danger" title={title ?? text("page.conflict")}>
        <p>{text(both === null ? "page.conflictHint" : "page.conflictMergeHint")}</p>
        <section className="page-diff" tabIndex={0} aria-label={text("page.theirChanges")}>
          {differences(base, theirs)
            .filter(({ kind }) => kind !== "same")
            .map(({ kind, text: lines, at }) => {
              const Change = kind === "added" ? "ins" : "del";
              return <Change key={at}>{lines}</Change>;
            })}
        </section>
        <div className="row">
          {both !== null && (
            <Button look="primary" onPress={() => onSettle(both, revision)}>
              {text("page.takeBoth")}
            </Button>
          )}
          <Button onPress={() => onSettle(mine, revision)}>{text("keepMine")}</Button>
          <Button onPress={() => onSettle(theirs, revision)}>{text("useTheirs")}</Button>
        </div>
      </Notice>
    </InView>
  );
}
