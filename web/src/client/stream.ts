/** Streamed answers for pages. */
import { useEffect, useRef, useState } from "react";
import type { StreamChunk, StreamInput, StreamName } from "./contract.ts";
import { askIfSignedOut } from "./session.ts";
import { stream } from "./stream-call.ts";

interface Answer<Name extends StreamName> {
  readonly state: "idle" | "running" | "done" | "stopped" | "failed";
  /** What has arrived so far. It stays if the stream is stopped or fails. */
  readonly chunks: readonly StreamChunk<Name>[];
  readonly error: unknown;
}

export interface StreamRunner<Name extends StreamName> extends Answer<Name> {
  /** Starts a new answer, and stops the previous one. */
  readonly start: (input: StreamInput<Name>) => void;
  readonly stop: () => void;
}

/** Runs a stream and collects its chunks. Leaving the page stops it. */
export function useStream<Name extends StreamName>(name: Name): StreamRunner<Name> {
  const [answer, setAnswer] = useState<Answer<Name>>({ state: "idle", chunks: [], error: null });
  const running = useRef<AbortController | null>(null);
  useEffect(() => () => running.current?.abort(), []);

  async function run(input: StreamInput<Name>, signal: AbortSignal): Promise<void> {
    const update = (change: (before: Answer<Name>) => Partial<Answer<Name>>) => {
      if (!signal.aborted) setAnswer((before) => ({ ...before, ...change(before) }));
    };
    setAnswer({ state: "running", chunks: [], error: null });
    try {
      for await (const chunk of stream(name, input, signal))
        update(({ chunks }) => ({ chunks: [...chunks, chunk] }));
      update(() => ({ state: "done" }));
    } catch (error) {
      askIfSignedOut(error);
      update(() => ({ state: "failed", error }));
    }
  }

  return {
    ...answer,
    start(input) {
      running.current?.abort();
      running.current = new AbortController();
      void run(input, running.current.signal);
    },
    stop() {
      running.current?.abort();
      setAnswer((before) => (before.state === "running" ? { ...before, state: "stopped" } : before));
    },
  };
}
