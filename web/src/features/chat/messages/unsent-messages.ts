/** Sends messages one after the other, so that they keep their order. It goes on when people open another page. */
import { command } from "../../../client/client.ts";
import type { ChatMessage, CommandInput } from "../../../client/contract.ts";
import { draftOf, keepField } from "../../../client/drafts.ts";
import { LocalList, Outbox, type Queued, queued, requeued } from "../../../client/outbox.ts";
import { text } from "../../../ui/text.ts";
import { reasonOf, toast } from "../../../ui/toast.tsx";

type Input = CommandInput<"chat.postMessage">;

export interface Unsent extends Queued {
  readonly input: Input;
  /** Whether the message has already come back through the room's live topic, which can be faster than the command's response. */
  readonly hasArrived: boolean;
}

export class UnsentMessages extends LocalList<Unsent> {
  /** Resolves when the page shows the message. */
  onSent: (seq: number) => Promise<void> = async () => {};
  readonly #outbox = new Outbox<Unsent>({
    list: this,
    send: (item) => this.#post(item),
    // A failed message isn't retried automatically. The conversation moves on, so people decide whether it still fits.
    problemOf: (error) => ({ code: "not_sent", message: reasonOf(error) }),
  });

  /** Messages that an earlier page didn't send come back, to be retried or discarded. */
  constructor(roomId: string) {
    const draft = `chat-unsent:${roomId}`;
    super({
      read: () => (draftOf(draft).messages ?? []) as Unsent[],
      write: (messages) => keepField(draft, "messages", messages.length > 0 ? messages : undefined),
    });
    const interrupted = { code: "not_sent", message: text("messages.interrupted"), isRefusal: false };
    for (const item of this.load())
      this.update(item, { hasArrived: false, problem: item.problem ?? interrupted });
  }

  send(input: Input, state = queued()): void {
    this.add({ ...state, input, hasArrived: false });
    void this.#outbox.sendAll();
  }

  retry(failed: Unsent): void {
    this.remove(failed);
    this.send(failed.input, requeued(failed));
  }

  /** Call this for the reader's own messages from the topic. */
  arrived(message: ChatMessage): void {
    const item = this.items().find(({ input, hasArrived }) => !hasArrived && input.text === message.text);
    if (item !== undefined && message.version === 1) this.update(item, { hasArrived: true });
  }

  async #post(item: Unsent): Promise<boolean> {
    try {
      const { seq, outsiderIds } = await command("chat.postMessage", item.input, item.key);
      if (outsiderIds.length > 0) toast(text("messages.outsiders", { count: outsiderIds.length }));
      await this.onSent(seq);
      this.remove(item);
      return true;
    } catch (error) {
      // Show the message as unsent again: the one that arrived may have been the same text from another device.
      this.update(item, { hasArrived: false });
      throw error;
    }
  }
}

const byRoom = new Map<string, UnsentMessages>();

export function unsentMessagesOf(personId: string, roomId: string): UnsentMessages {
  const key = `${personId} ${roomId}`;
  const unsent = byRoom.get(key) ?? new UnsentMessages(roomId);
  byRoom.set(key, unsent);
  return unsent;
}

addEventListener("beforeunload", (event) => {
  if ([...byRoom.values()].some((unsent) => unsent.items().length > 0)) event.preventDefault();
});
