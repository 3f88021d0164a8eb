/**
 * The part of a room's history that the page shows: messages in order, without holes. It combines pages of history with
 * the messages of the room's topic, which can overlap and arrive in any order.
 */
import type { ChatMessage, ReadOutput } from "../../../client/contract.ts";
import { Observable } from "./observable.ts";

type Page = ReadOutput<"chat.listMessages">;
type Range = { readonly beforeSeq?: number; readonly afterSeq?: number };
type Reaction = ChatMessage["reactions"][number];

/** What the topic sends. `message` is null if it was erased. */
export type TopicData = { readonly seq: number; readonly message: ChatMessage | null };

export interface TimelineState {
  readonly isLoaded: boolean;
  readonly messages: readonly ChatMessage[];
  readonly hasOlder: boolean;
  /** True while people look at an earlier part. New messages aren't added then. */
  readonly hasNewer: boolean;
  /** The latest message of the room, shown or not. */
  readonly lastSeq: number;
  /** The latest message and the last read one, when the room was opened. */
  readonly openedSeq: number;
  readonly readSeq: number;
  /** The message to scroll to and highlight. A new object each time. */
  readonly focus: { readonly seq: number } | null;
  readonly error: unknown;
}

/** A message that is opened by a link has this many after it. */
const contextLength = 20;
/** The most messages that `trim` keeps. A busy room would otherwise slow its page down. */
const keptMax = 200;

export class Timeline extends Observable<TimelineState> {
  readonly #read: (range: Range) => Promise<Page>;
  /** Loads run one after the other. Changes wait for them, so that a page never overwrites a newer change. */
  #loading = Promise.resolve();
  #loads = 0;
  #waiting: TopicData[] = [];

  constructor(read: (range: Range) => Promise<Page>) {
    super({
      isLoaded: false,
      messages: [],
      hasOlder: false,
      hasNewer: false,
      lastSeq: 0,
      openedSeq: 0,
      readSeq: 0,
      focus: null,
      error: null,
    });
    this.#read = read;
  }

  /** Starts over, at a message or with the latest ones. */
  open(seq?: number): Promise<void> {
    return this.#load(async () => {
      const page = await this.#read(seq === undefined ? {} : { beforeSeq: seq + contextLength });
      const { messages, hasMore: hasOlder, lastSeq, readSeq } = page;
      const hasNewer = seq !== undefined && lastSeq >= seq + contextLength;
      const first = this.current().isLoaded ? {} : { isLoaded: true, readSeq, openedSeq: lastSeq };
      this.#change({
        ...first,
        messages,
        hasOlder,
        hasNewer,
        lastSeq,
        focus: seq === undefined ? null : { seq },
      });
    });
  }

  /** Scrolls to a message, and loads it if necessary. */
  show(seq: number): void {
    if (this.current().messages.some((message) => message.seq === seq)) this.#change({ focus: { seq } });
    else void this.open(seq);
  }

  loadOlder(): Promise<void> {
    return this.#load(async () => {
      const page = await this.#read({ beforeSeq: this.current().messages[0]?.seq ?? 0 });
      this.#change({ messages: [...page.messages, ...this.current().messages], hasOlder: page.hasMore });
    });
  }

  loadNewer(): Promise<void> {
    return this.#load(async () => {
      const page = await this.#read({ afterSeq: this.current().messages.at(-1)?.seq ?? 0 });
      const { messages, hasMore: hasNewer, lastSeq } = page;
      this.#change({ messages: [...this.current().messages, ...messages], hasNewer, lastSeq });
    });
  }

  /** Makes sure that a message which was just sent is shown, also without a live connection. */
  async reach(seq: number): Promise<void> {
    const { hasNewer, lastSeq } = this.current();
    if (hasNewer) await this.open();
    else if (lastSeq < seq) await this.loadNewer();
  }

  receive(change: TopicData): void {
    const { isLoaded, messages, hasNewer, lastSeq } = this.current();
    const { seq, message } = change;
    if (!isLoaded || this.#loads > 0) this.#waiting.push(change);
    else if (seq <= lastSeq) this.#change({ messages: messages.flatMap((shown) => updated(shown, change)) });
    else if (hasNewer) this.#change({ lastSeq: seq });
    else if (seq === lastSeq + 1)
      this.#change({ messages: message ? [...messages, message] : messages, lastSeq: seq });
    else {
      // The history came from a node that was a little behind. This message is in the next page, or follows it.
      this.#waiting.push(change);
      void this.loadNewer();
    }
  }

  /** Records the reader's own reaction. The topic only has the counts. */
  setMine(messageId: string, name: Reaction["reaction"], isMine: boolean): void {
    const marked = (each: Reaction) => (each.reaction === name ? { ...each, isMine } : each);
    const messages = this.current().messages.map((message) => {
      if (message.messageId !== messageId) return message;
      const isKnown = message.reactions.some(({ reaction }) => reaction === name);
      const added = isKnown || !isMine ? [] : [{ reaction: name, count: 1, isMine }];
      return { ...message, reactions: [...message.reactions.map(marked), ...added] };
    });
    this.#change({ messages });
  }

  /** Forgets the oldest messages. Only call it while people are at the end. */
  trim(): void {
    const { messages } = this.current();
    if (messages.length > keptMax && this.#loads === 0)
      this.#change({ messages: messages.slice(-keptMax / 2), hasOlder: true });
  }

  #load(work: () => Promise<void>): Promise<void> {
    this.#loads++;
    this.#loading = this.#loading.then(work).then(
      () => this.#loaded(null),
      (error: unknown) => this.#loaded(error),
    );
    return this.#loading;
  }

  #loaded(error: unknown): void {
    this.#loads--;
    this.#change({ error });
    if (error === null) for (const change of this.#waiting.splice(0)) this.receive(change);
  }

  #change(changes: Partial<TimelineState>): void {
    this.set({ ...this.current(), ...changes });
  }
}

/** What a change makes of a shown message: the message itself, or a reply that quotes it. */
function updated(shown: ChatMessage, { seq, message }: TopicData): ChatMessage[] {
  if (shown.replyTo?.seq === seq && message?.state !== "shown")
    return [{ ...shown, replyTo: { seq, author: message?.author ?? null, excerpt: null } }];
  if (shown.seq !== seq || (message !== null && message.version <= shown.version)) return [shown];
  if (message === null) return [];
  const isMine = ({ reaction }: Reaction) =>
    shown.reactions.some((old) => old.reaction === reaction && old.isMine);
  return [{ ...message, reactions: message.reactions.map((each) => ({ ...each, isMine: isMine(each) })) }];
}
