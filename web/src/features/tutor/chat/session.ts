/**
 * The conversation that someone has open in a course. It lives outside of React, unlike `useStream`, so that an answer
 * keeps arriving while they follow a citation or close the panel. If they close the tab, the server finishes the answer.
 */

import { useSyncExternalStore } from "react";
import { useMe } from "../../../app/frame/me.ts";
import { isNotFound } from "../../../client/client.ts";
import type { ReadOutput, StreamChunk, StreamInput } from "../../../client/contract.ts";
import { queryClient } from "../../../client/data.ts";
import { Listeners } from "../../../client/listeners.ts";
import { askIfSignedOut } from "../../../client/session.ts";
import { stream } from "../../../client/stream-call.ts";
import { zoneName } from "../../../shared/dates/local-time.ts";
import { openPage } from "../../../shared/places/open-page.ts";

export type StoredTurn = ReadOutput<"tutor.getConversation">["turns"][number];

export interface Question {
  readonly question: string;
  readonly selection: string;
  readonly attachment: {
    readonly attachmentId: string;
    readonly file: { readonly fileName: string };
    /** The browser's own copy of a photo, which lasts until the page is reloaded. */
    readonly photoUrl?: string | undefined;
  } | null;
}

/** The page that is open next to the chat. */
export type About = Pick<StreamInput<"tutor.askLlm">, "materialId" | "assignmentId" | "problemId">;

/** A turn from this visit, as it arrived. */
export interface LiveTurn extends Question {
  readonly key: string;
  readonly turnId: string | null;
  readonly chunks: readonly StreamChunk<"tutor.askLlm">[];
  readonly isRunning: boolean;
  readonly isStopped: boolean;
  /** Storing the turn takes a moment longer than answering. */
  readonly hasEnded: boolean;
  readonly error: unknown;
}

interface State {
  readonly conversationId: string | null;
  readonly turns: readonly LiveTurn[];
}

const stopMsMax = 30_000;

async function readToEnd(chunks: AsyncIterator<unknown>): Promise<void> {
  while (!(await chunks.next()).done);
}

class ChatSession {
  readonly #courseId: string;
  readonly #storageKey: string;
  /** Where the problem that was open for the last question is stored. */
  readonly #problemKey: string;
  readonly #listeners = new Listeners();
  #state: State;
  #life = new AbortController();
  #previous = Promise.resolve();

  constructor(courseId: string, storageKey: string) {
    this.#courseId = courseId;
    this.#storageKey = storageKey;
    this.#problemKey = `${storageKey}:problem`;
    this.#state = { conversationId: sessionStorage.getItem(storageKey), turns: [] };
  }

  readonly state = () => this.#state;
  readonly subscribe = this.#listeners.subscribe;

  /** Shows an earlier conversation, or a new one for null. */
  open(conversationId: string | null): void {
    this.stop();
    this.#set({ conversationId, turns: [] });
    sessionStorage.removeItem(this.#problemKey);
  }

  /** Starts a new conversation, unless the last question was asked next to this problem. */
  openProblem(problemId: string): void {
    if (sessionStorage.getItem(this.#problemKey) !== problemId) this.open(null);
  }

  stop(): void {
    this.#life.abort();
    this.#life = new AbortController();
    for (const { key: stopKey } of this.#state.turns.filter(({ isRunning }) => isRunning)) {
      const stopping = stream(
        "tutor.stopAnswer",
        { courseId: this.#courseId, stopKey },
        AbortSignal.timeout(stopMsMax),
      );
      // If stopping fails, the server finishes the answer and stores all of it.
      void readToEnd(stopping).catch(askIfSignedOut);
    }
  }

  ask({ question, selection, attachment }: Question, about: About): void {
    sessionStorage.setItem(this.#problemKey, about.problemId ?? "");
    const key = crypto.randomUUID();
    const turn = {
      question,
      selection,
      attachment,
      key,
      turnId: null,
      chunks: [],
      isRunning: true,
      isStopped: false,
      hasEnded: false,
      error: null,
    };
    // A question that was refused is replaced by its next try.
    const others = this.#state.turns.filter((other) => other.turnId !== null || other.question !== question);
    this.#set({ turns: [...others, turn] });
    const input = {
      ...about,
      page: openPage(),
      timeZone: zoneName(),
      courseId: this.#courseId,
      question,
      selection,
      stopKey: key,
      attachmentId: attachment?.attachmentId,
    };
    const { signal } = this.#life;
    // The previous answer looks complete a moment before it's stored.
    this.#previous = this.#previous.then(() => this.#run(key, input, signal));
  }

  async #run(key: string, input: StreamInput<"tutor.askLlm">, signal: AbortSignal): Promise<void> {
    const change = (to: (turn: LiveTurn) => Partial<LiveTurn>) =>
      this.#set({
        turns: this.#state.turns.map((turn) => (turn.key === key ? { ...turn, ...to(turn) } : turn)),
      });
    const conversationId = this.#state.conversationId ?? undefined;
    try {
      for await (const chunk of stream("tutor.askLlm", { ...input, conversationId }, signal)) {
        signal.throwIfAborted();
        if (chunk.turn !== undefined) this.#set({ conversationId: chunk.turn.conversationId });
        change(({ chunks, turnId, isRunning }) => ({
          chunks: [...chunks, chunk],
          turnId: chunk.turn?.turnId ?? turnId,
          isRunning: isRunning && chunk.verdict === undefined,
        }));
      }
    } catch (error) {
      if (isNotFound(error) && conversationId !== undefined) {
        // It was deleted elsewhere, or never stored. The question starts a new one.
        this.#set({ conversationId: null });
        change(() => ({ chunks: [] }));
        return this.#run(key, input, signal);
      }
      askIfSignedOut(error);
      if (!signal.aborted) change((turn) => (turn.isRunning ? { error } : {}));
    }
    change(({ isRunning }) => ({ isRunning: false, isStopped: isRunning && signal.aborted, hasEnded: true }));
    for (const name of ["tutor.getConversation", "tutor.listConversations"])
      void queryClient.invalidateQueries({ queryKey: [name] });
  }

  #set(change: Partial<State>): void {
    this.#state = { ...this.#state, ...change };
    if (change.conversationId === null) sessionStorage.removeItem(this.#storageKey);
    else if (change.conversationId !== undefined)
      sessionStorage.setItem(this.#storageKey, change.conversationId);
    this.#listeners.notify();
  }
}

const sessions = new Map<string, ChatSession>();

export function useChatSession(courseId: string) {
  const key = `lyceum-tutor:${useMe().person.id}:${courseId}`;
  const session = sessions.get(key) ?? new ChatSession(courseId, key);
  sessions.set(key, session);
  return { ...useSyncExternalStore(session.subscribe, session.state), session };
}
