/**
 * Saves the text of a draft to the server while the student types. Unsaved text is kept in the browser, so a lost
 * connection or a closed window loses nothing. If another window has changed the text, the student sees both versions.
 */
import { useQueryClient } from "@tanstack/react-query";
import { useEffect, useRef, useState } from "react";
import { CallError, command, read } from "../../client.ts";
import type { MySubmission } from "../../contract.ts";
import { draftOf, forgetDraft, keepField } from "../../drafts.ts";

type Draft = MySubmission["draft"];
export type SaveState = "saved" | "waiting" | "saving" | "offline" | "refused";

const pauseMs = 1_200;
const retryMs = 5_000;

export interface DraftText {
  readonly text: string;
  readonly state: SaveState;
  readonly savedAt: number | null;
  /** The text from another window, if it differs. */
  readonly theirs: string | null;
  readonly error: unknown;
  readonly write: (text: string) => void;
  readonly keepMine: () => void;
  readonly takeTheirs: () => void;
  /** Saves now and returns the saved draft; null if that failed. */
  readonly flush: () => Promise<Draft | null>;
}

/** The name under which the browser keeps unsaved text. */
export function submissionDraftName(assignmentId: string): string {
  return `submission:${assignmentId}`;
}

export function useDraftText(assignmentId: string, draft: Draft): DraftText {
  const queries = useQueryClient();
  const name = submissionDraftName(assignmentId);
  const [text, setText] = useState(() => {
    const kept = draftOf(name).text;
    return typeof kept === "string" ? kept : draft.text;
  });
  const [state, setState] = useState<SaveState>(() => (text === draft.text ? "saved" : "waiting"));
  const [theirs, setTheirs] = useState<string | null>(null);
  const [error, setError] = useState<unknown>(null);
  // The last version from the server that this window knows.
  const server = useRef(draft);
  const latest = useRef(text);

  useEffect(() => {
    if (draft.version <= server.current.version) return;
    const isUntouched = latest.current === server.current.text;
    const isChanged = draft.text !== server.current.text && draft.text !== latest.current;
    server.current = draft;
    if (isUntouched) {
      latest.current = draft.text;
      setText(draft.text);
    } else if (isChanged) setTheirs(draft.text);
  }, [draft]);

  function write(next: string) {
    latest.current = next;
    setText(next);
    keepField(name, "text", next);
    setState("waiting");
  }

  async function save(): Promise<Draft | null> {
    const sent = latest.current;
    if (sent === server.current.text) {
      forgetDraft(name);
      setState("saved");
      return server.current;
    }
    setState("saving");
    try {
      const { version } = server.current;
      server.current = await command("assignments.saveDraft", { assignmentId, text: sent, version });
      setError(null);
      if (latest.current === sent) {
        forgetDraft(name);
        setState("saved");
      } else setState("waiting");
      await queries.invalidateQueries({ queryKey: ["assignments.getMySubmission", { assignmentId }] });
      return server.current;
    } catch (failure) {
      if (failure instanceof CallError && failure.status === 409) return meet();
      setError(failure);
      setState(failure instanceof CallError && failure.isPassing ? "offline" : "refused");
      return null;
    }
  }

  /** The draft has changed on the server: saves again if only its files differ, or else shows both texts. */
  async function meet(): Promise<Draft | null> {
    const { draft: newest } = await read("assignments.getMySubmission", { assignmentId });
    const isSameText = newest.text === server.current.text;
    server.current = newest;
    if (isSameText) return save();
    setTheirs(newest.text);
    setState("waiting");
    return null;
  }

  const saveRef = useRef(save);
  saveRef.current = save;
  useEffect(() => {
    if (theirs !== null || (state !== "waiting" && state !== "offline")) return;
    const timer = setTimeout(() => void saveRef.current(), state === "offline" ? retryMs : pauseMs);
    return () => clearTimeout(timer);
  }, [text, state, theirs]);
  // Save when people leave the page before the pause is over.
  useEffect(
    () => () => {
      if (latest.current !== server.current.text) void saveRef.current();
    },
    [],
  );

  return {
    text,
    state,
    savedAt: server.current.savedAt,
    theirs,
    error,
    write,
    keepMine() {
      setTheirs(null);
      setState("waiting");
    },
    takeTheirs() {
      write(theirs ?? "");
      setTheirs(null);
    },
    flush: () => (theirs === null ? save() : Promise.resolve(null)),
  };
}
