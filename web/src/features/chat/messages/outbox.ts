/** Sends messages one after the other, so that they keep their order. It goes on when people open another page. */
import { command, isRefusal } from "../../../client/client.ts";
import type { ChatMessage, CommandInput } from "../../../client/contract.ts";
import { askIfSignedOut } from "../../../client/session.ts";
import { text } from "../../../ui/text.ts";
import { toast } from "../../../ui/toast.tsx";
import { Observable } from "./observable.ts";

type Input = CommandInput<"chat.postMessage">;

export interface Unsent {
  /** The idempotency key. */
  readonly key: string;
  readonly input: Input;
  /** The topic can be faster than the answer. */
  readonly hasArrived: boolean;
  readonly error: unknown;
}

export class Outbox extends Observable<readonly Unsent[]> {
  /** Resolves when the page shows the message. */
  onSent: (seq: number) => Promise<void> = async () => {};
  #sending = Promise.resolve();

  send(input: Input): void {
    this.#enqueue({ key: crypto.randomUUID(), input, hasArrived: false, error: null });
  }

  retry(failed: Unsent): void {
    this.discard(failed);
    // If the outcome is unknown, the same key keeps the message from being sent twice.
    this.#enqueue({
      ...failed,
      key: isRefusal(failed.error) ? crypto.randomUUID() : failed.key,
      error: null,
    });
  }

  discard({ key }: Unsent): void {
    this.set(this.current().filter((item) => item.key !== key));
  }

  /** Call this for the reader's own messages from the topic. */
  arrived(message: ChatMessage): void {
    const item = this.current().find(({ input, hasArrived }) => !hasArrived && input.text === message.text);
    if (item !== undefined && message.version === 1) this.#update(item.key, { hasArrived: true });
  }

  #enqueue(item: Unsent): void {
    this.set([...this.current(), item]);
    this.#sending = this.#sending.then(() => this.#post(item));
  }

  async #post(item: Unsent): Promise<void> {
    try {
      const { seq, outsiderIds } = await command("chat.postMessage", item.input, item.key);
      if (outsiderIds.length > 0) toast(text("messages.outsiders", { count: outsiderIds.length }));
      await this.onSent(seq);
      this.discard(item);
    } catch (error) {
      askIfSignedOut(error);
      // What has arrived may have been the same text from another device.
      this.#update(item.key, { error, hasArrived: false });
    }
  }

  #update(key: string, changes: Partial<Unsent>): void {
    this.set(this.current().map((item) => (item.key === key ? { ...item, ...changes } : item)));
  }
}

const outboxes = new Map<string, Outbox>();

export function outboxOf(personId: string, roomId: string): Outbox {
  const key = `${personId} ${roomId}`;
  const outbox = outboxes.get(key) ?? new Outbox([]);
  outboxes.set(key, outbox);
  return outbox;
}

addEventListener("beforeunload", (event) => {
  if ([...outboxes.values()].some((outbox) => outbox.current().length > 0)) event.preventDefault();
});
