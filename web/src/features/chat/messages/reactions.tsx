/** Reactions to a message, and the menu to add one. */
import { Menu, MenuItem, MenuTrigger } from "react-aria-components/Menu";
import { Popover } from "react-aria-components/Popover";
import { command } from "../../../client/client.ts";
import type { ChatMessage } from "../../../client/contract.ts";
import { IconButton } from "../../../ui/button.tsx";
import { text } from "../../../ui/text.ts";
import { reasonOf, toast } from "../../../ui/toast.tsx";
import type { MessageProps } from "./message.tsx";

type Name = ChatMessage["reactions"][number]["reaction"];

const emoji: Readonly<Record<Name, string>> = {
  like: "👍",
  love: "❤️",
  laugh: "😄",
  celebrate: "🎉",
  thinking: "🤔",
  thanks: "🙏",
};

function toggle({ message, details, timeline }: MessageProps, reaction: Name): void {
  const { messageId } = message;
  const isSet = !message.reactions.some((each) => each.reaction === reaction && each.isMine);
  command("chat.setReaction", { roomId: details.room.roomId, messageId, reaction, isSet }).then(
    () => timeline.setMine(messageId, reaction, isSet),
    (error: unknown) => toast(reasonOf(error)),
  );
}

export function Reactions(props: MessageProps) {
  if (props.message.reactions.length === 0) return null;
  return (
    <div className="message-reactions">
      {props.message.reactions.map(({ reaction, count, isMine }) => (
        <button
          key={reaction}
          type="button"
          aria-pressed={isMine}
          aria-label={text("messages.reaction", { name: text(`messages.reaction.${reaction}`), count })}
          disabled={props.details.whyReadOnly !== null}
          onClick={() => toggle(props, reaction)}
        >
          {emoji[reaction]} {count}
        </button>
      ))}
    </div>
  );
}

export function ReactionMenu({ label, ...props }: MessageProps & { readonly label: string }) {
  return (
    <MenuTrigger>
      <IconButton icon="smile" label={label} />
      <Popover className="popover" placement="top end">
        <Menu className="options reaction-menu">
          {(Object.keys(emoji) as Name[]).map((reaction) => (
            <MenuItem
              key={reaction}
              className="option"
              aria-label={text(`messages.reaction.${reaction}`)}
              onAction={() => toggle(props, reaction)}
            >
              {emoji[reaction]}
            </MenuItem>
          ))}
        </Menu>
      </Popover>
    </MenuTrigger>
  );
}
