/**
 * Saves the text of a draft to the server while the student types. Unsaved text is kept in the browser, so a lost
 * connection or a closed window loses nothing. If another window has changed the text, the student sees both versions.
 */
import { useQueryClient } from "@tanstack/react-query";
import { useEffect, useMemo, useRef, useState } from "react";
import { CallError, command, read } from "../../../client/client.ts";
import type { Assignment, CommandInput, MySubmission } from "../../../client/contract.ts";
import { isOffline } from "../../../client/offline/device.ts";
import {
  conflictsWith,
  findUnsavedText,
  forgetUnsavedText,
  keepUnsavedText,
} from "../../../client/offline/outbox/unsaved-text.ts";
import { useIsOffline } from "../../../client/offline/use-device.ts";
import { queueText, unqueueText } from "./queued-work.ts";

/**
 * A draft with the number of the latest attempt. Submitting empties the draft, so only that number tells one empty draft from the
 * next.
 */
type Draft = MySubmission["draft"] & { readonly attempt: number };
const draftIn = ({ draft, submission }: MySubmission): Draft => ({
  ...draft,
  attempt: submission?.attempts[0]?.attempt ?? 0,
});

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
  /** Submits the draft through `send`, with the text on the screen. Null if another window has changed the text. */
  readonly submit: <Receipt>(send: (shown: Shown) => Promise<Receipt>) => Promise<Receipt | null>;
}

type Shown = Pick<CommandInput<"assignments.submitDraft">, "version" | "text" | "savingText">;

export function useDraftText(assignment: Assignment, mine: MySubmission): DraftText {
  const draft = useMemo(() => draftIn(mine), [mine]);
  const { assignmentId } = assignment;
  const queries = useQueryClient();
  const isWithoutNetwork = useIsOffline();
  const [unsaved] = useState(() => findUnsavedText(assignmentId));
  const [text, setText] = useState(unsaved?.text ?? draft.text);
  const [state, setState] = useState<SaveState>(unsaved === null ? "saved" : "waiting");
  const [theirs, setTheirs] = useState(unsaved !== null && conflictsWith(unsaved, draft) ? draft.text : null);
  const [error, setError] = useState<unknown>(null);
  // The last version from the server that this window knows.
  const server = useRef(draft);
  const latest = useRef(text);
  const saving = useRef<{ readonly text: string; readonly settled: Promise<unknown> } | null>(null);
  const isSubmitting = useRef(false);

  // Until a submission is answered, we can't tell whether it has emptied the draft or someone else has.
  useEffect(() => {
    if (isSubmitting.current || draft.version <= server.current.version) return;
    const isUntouched = latest.current === server.current.text;
    const isChanged =
      draft.attempt !== server.current.attempt ||
      ![server.current.text, latest.current, saving.current?.text].includes(draft.text);
    server.current = draft;
    if (isUntouched) {
      latest.current = draft.text;
      setText(draft.text);
    } else if (isChanged) setTheirs(draft.text);
  }, [draft, state]);

  function write(next: string) {
    latest.current = next;
    setText(next);
    // Until the student has chosen between two texts, the conflict must outlast a reload.
    keepUnsavedText(assignmentId, next, theirs === null ? server.current : undefined);
    if (!isSubmitting.current) setState("waiting");
  }

  function resolve(chosen: string) {
    write(chosen);
    keepUnsavedText(assignmentId, chosen, server.current);
    setTheirs(null);
  }

  // If the outbox can't be changed, the text is still in the browser's draft and is saved from this page.
  function markSaved() {
    forgetUnsavedText(assignmentId, latest.current);
    if (findUnsavedText(assignmentId) === null) unqueueText(assignmentId).catch(() => {});
    setState("saved");
  }

  function markOffline() {
    queueText(assignment).catch(() => {});
    setState("offline");
  }

  async function save(): Promise<Draft | null> {
    // A second save would have the same version, and conflict with the first.
    while (saving.current !== null) await saving.current.settled;
    if (isSubmitting.current) return null;
    const sent = latest.current;
    if (sent === server.current.text) {
      markSaved();
      return server.current;
    }
    if (isOffline()) {
      markOffline();
      return null;
    }
    setState("saving");
    const base = server.current;
    const settled = Promise.allSettled([
      command("assignments.saveDraft", { assignmentId, text: sent, version: base.version }),
    ]);
    const own = { text: sent, settled };
    saving.current = own;
    const [outcome] = await settled;
    // A submission has replaced this save in the meantime.
    if (saving.current !== own) return null;
    saving.current = null;
    if (outcome.status === "fulfilled" && outcome.value.version > server.current.version)
      server.current = { ...server.current, ...outcome.value };
    if (isSubmitting.current) return null;
    if (outcome.status === "rejected") return recover(outcome.reason, base);
    setError(null);
    if (latest.current === sent) markSaved();
    else write(latest.current);
    // An open page gets the new draft as a live update. One that has just been left must not come back with the old one.
    const queryKey = ["assignments.getMySubmission", { assignmentId }];
    await queries.invalidateQueries({ queryKey, refetchType: "none" });
    return server.current;
  }

  async function recover(failure: unknown, base: Draft): Promise<Draft | null> {
    if (failure instanceof CallError && failure.status === 409) return meet(base);
    setError(failure);
    if (failure instanceof CallError && failure.isPassing) markOffline();
    else setState("refused");
    return null;
  }

  /**
   * The draft has changed on the server: saves again if only its files differ, or else shows both texts. `base` is the draft
   * that the refused request would have replaced. A live update may have brought a newer one since.
   */
  async function meet(base: Draft): Promise<Draft | null> {
    const newest = draftIn(await read("assignments.getMySubmission", { assignmentId }));
    server.current = newest;
    if (newest.attempt === base.attempt && [base.text, latest.current].includes(newest.text)) return save();
    setTheirs(newest.text);
    setState("waiting");
    return null;
  }

  /** Submits in a single command, without waiting for a save, because before a deadline each wait could make the student late. */
  async function submitOnce<Receipt>(send: (shown: Shown) => Promise<Receipt>): Promise<Receipt> {
    const [sent, { version, text: saved }, pending] = [latest.current, server.current, saving.current];
    isSubmitting.current = true;
    setState("saving");
    try {
      const receipt = await send({
        version,
        ...((sent !== saved || pending !== null) && { text: sent }),
        ...(pending !== null && { savingText: pending.text }),
      });
      // The text is in the submission now, so the empty draft that follows is no conflict.
      server.current = { ...server.current, text: sent };
      saving.current = null;
      return receipt;
    } finally {
      isSubmitting.current = false;
      if (latest.current === server.current.text) markSaved();
      else setState("waiting");
    }
  }

  async function submit<Receipt>(send: (shown: Shown) => Promise<Receipt>): Promise<Receipt | null> {
    const base = server.current;
    try {
      return await submitOnce(send);
    } catch (failure) {
      if (!(failure instanceof CallError && failure.code === "stale_version")) throw failure;
      return (await meet(base)) === null ? null : submitOnce(send);
    }
  }

  const flush = () => (theirs === null ? save() : Promise.resolve(null));
  const saveRef = useRef(flush);
  saveRef.current = flush;
  useEffect(() => {
    if (theirs !== null || (state !== "waiting" && state !== "offline")) return;
    if (state === "offline" && isWithoutNetwork) return;
    const timer = setTimeout(() => void saveRef.current(), state === "offline" ? retryMs : pauseMs);
    return () => clearTimeout(timer);
  }, [text, state, theirs, isWithoutNetwork]);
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
    keepMine: () => resolve(text),
    takeTheirs: () => resolve(theirs ?? ""),
    submit,
  };
}
