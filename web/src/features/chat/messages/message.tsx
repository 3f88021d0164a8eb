/** One message, with its quotation, files, sources and reactions. */

import { createElement, Fragment, memo, type ReactNode } from "react";
import { useMe } from "../../../app/frame/me.ts";
import { read } from "../../../client/client.ts";
import type { ChatMessage } from "../../../client/contract.ts";
import { AttachmentList } from "../../../shared/attachments/attachment-list.tsx";
import { placeLabel } from "../../../shared/links/place-label.ts";
import { PlaceLink } from "../../../shared/links/place-link.tsx";
import { Markdown } from "../../../shared/markdown/markdown.tsx";
import { Avatar, Badge, dateTimeText, timeText } from "../../../ui/elements.tsx";
import { Icon } from "../../../ui/icon.tsx";
import { text } from "../../../ui/text.ts";
import type { RoomDetails } from "../chat-room.tsx";
import type { Intent } from "./composer.tsx";
import { MessageActions } from "./message-actions.tsx";
import { Reactions } from "./reactions.tsx";
import type { Timeline } from "./timeline.ts";

export interface MessageProps {
  readonly message: ChatMessage;
  readonly details: RoomDetails;
  readonly timeline: Timeline;
  readonly onIntent: (intent: Intent) => void;
}

export function authorName({ author }: Pick<ChatMessage, "author">): string {
  return author?.name ?? text("messages.tutor");
}

export const Message = memo(function Message({
  isContinued,
  isFocused,
  ...props
}: MessageProps & { readonly isContinued: boolean; readonly isFocused: boolean }) {
  const { message } = props;
  const ownMention = `@${useMe().person.name}`;
  return (
    <div
      className="message"
      data-seq={message.seq}
      data-continued={isContinued || undefined}
      data-marked={isFocused || message.text.includes(ownMention) || undefined}
      tabIndex={-1}
    >
      {!isContinued && <Picture message={message} />}
      <div className="message-main">
        <p className={isContinued ? "visually-hidden" : "message-head"}>
          <b>{authorName(message)}</b>
          {message.isFromStaff && <Badge tone="accent">{text("messages.staff")}</Badge>}
          <time dateTime={new Date(message.createdAt).toISOString()} title={dateTimeText(message.createdAt)}>
            {timeText(message.createdAt)}
          </time>
        </p>
        {message.state === "shown" ? (
          <Content {...props} mentions={[ownMention, "@tutor"]} />
        ) : (
          <p className="message-gone">{text(`messages.${message.state}`)}</p>
        )}
      </div>
      <MessageActions {...props} name={authorName(message)} />
    </div>
  );
});

function Picture({ message: { author } }: Pick<MessageProps, "message">) {
  if (author !== null) return <Avatar name={author.name} />;
  return (
    <span className="avatar" data-tutor="">
      <Icon name="tutor" />
    </span>
  );
}

function Content({ mentions, ...props }: MessageProps & { readonly mentions: readonly string[] }) {
  const { message, timeline } = props;
  const { replyTo, citations } = message;
  const reference = (number: number) => {
    const citation = citations.find((each) => each.number === number);
    return (
      citation && <PlaceLink href={citation.path} className="message-reference">{`[${number}]`}</PlaceLink>
    );
  };
  // The tutor's only link of its own is the helpline.
  const knownLinks = message.author === null ? ["https://findahelpline.com"] : undefined;
  // The `fill` option turns off syntax highlighting, so it's only used for messages with a mention.
  const mentioned = mentions.filter((mention) => message.text.includes(mention));
  const fill = mentioned.length === 0 ? {} : { fill: (plain: string) => withMentions(plain, mentioned) };
  return (
    <>
      {replyTo !== null && (
        <button
          type="button"
          className="message-quote"
          disabled={replyTo.excerpt === null}
          onClick={() => timeline.show(replyTo.seq)}
        >
          <Icon name="reply" />
          {replyTo.excerpt !== null && <b>{authorName(replyTo)}</b>}
          <span dir="auto">{replyTo.excerpt ?? text("messages.gone")}</span>
        </button>
      )}
      <div dir="auto">
        <Markdown source={message.text} reference={reference} knownLinks={knownLinks} {...fill} />
      </div>
      {message.editedAt !== null && <p className="faint">{text("messages.edited")}</p>}
      {citations.length > 0 && (
        <ul className="message-sources" aria-label={text("messages.sources")}>
          {citations.map(({ number, title, place, path }) => (
            <li key={number}>
              <PlaceLink href={path}>
                {[`[${number}] ${title}`, placeLabel(place)].filter(Boolean).join(" · ")}
              </PlaceLink>
            </li>
          ))}
        </ul>
      )}
      <AttachmentList
        items={message.files}
        keyOf={({ attachmentId }) => attachmentId}
        linkOf={({ attachmentId }) => read("chat.getChatFile", { attachmentId })}
      />
      <Reactions {...props} />
    </>
  );
}

function withMentions(plain: string, [mention, ...others]: readonly string[]): ReactNode {
  if (mention === undefined) return plain;
  const marked = createElement("span", { className: "message-mention" }, mention);
  const parts = plain.split(mention).flatMap((part) => [marked, withMentions(part, others)]);
  return createElement(Fragment, null, ...parts.slice(1));
}
