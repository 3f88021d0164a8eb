/** The topics that the page listens to. After a break, each continues from its last message, on any node. */
import type { LiveMessage, LiveRequest } from "../contract.ts";

export interface TopicListener {
  /** Messages arrive from now on, but earlier ones are missing. Read the current state. */
  onStart(): void;
  /** Each message once, in order. */
  onMessage(data: Readonly<Record<string, unknown>>): void;
}

export class Topics {
  readonly #send: (request: LiveRequest) => void;
  readonly #followed = new Map<string, { readonly listener: TopicListener; after: string | undefined }>();

  constructor(send: (request: LiveRequest) => void) {
    this.#send = send;
  }

  /** A topic has one listener: the latest. */
  listen(topic: string, listener: TopicListener): () => void {
    this.#followed.set(topic, { listener, after: undefined });
    this.#send({ listen: [{ topic }] });
    return () => {
      if (this.#followed.get(topic)?.listener !== listener) return;
      this.#followed.delete(topic);
      this.#send({ drop: [topic] });
    };
  }

  /** What a new connection asks for. */
  all(): NonNullable<LiveRequest["listen"]> {
    return [...this.#followed].map(([topic, { after }]) => ({ topic, after }));
  }

  heard(message: LiveMessage): void {
    if (message.type !== "message" && message.type !== "listening") return;
    const followed = this.#followed.get(message.topic);
    if (followed === undefined) return;
    if (message.type === "message") {
      followed.listener.onMessage(message.data);
      // A message that arrives before the node's `listening` reply was meant for an earlier listener, so it doesn't move the position.
      if (followed.after !== undefined) followed.after = message.seq;
      return;
    }
    if (followed.after === undefined || message.gap) followed.listener.onStart();
    followed.after = message.seq;
  }
}
