/** Suggests people after an @, and remembers who was chosen. */
import { type KeyboardEvent, type RefObject, useId, useRef, useState } from "react";
import { useRead } from "../../../client/data.ts";
import { Badge } from "../../../ui/elements.tsx";
import { text } from "../../../ui/text.ts";

interface Suggestion {
  /** Null for the tutor. */
  readonly personId: string | null;
  readonly name: string;
  readonly isStaff: boolean;
}

const tutor: Suggestion = { personId: null, name: "tutor", isStaff: false };
/** As many as the server accepts. */
const mentionsMax = 10;
/** An @ at the start of a word, and up to two words after it. */
const begunMention = /(?:^|\s)@([^\s@]{0,30}(?: [^\s@]{1,30})?)$/u;

export interface MentionOptions {
  readonly room: { readonly courseId: string; readonly roomId: string };
  readonly field: RefObject<HTMLTextAreaElement | null>;
  readonly typed: string;
  readonly setTyped: (text: string) => void;
}

export function useMentions({ room: { courseId, roomId }, field, typed, setTyped }: MentionOptions) {
  const listId = useId();
  const chosen = useRef(new Map<string, string>());
  const [caret, setCaret] = useState<number | null>(null);
  const [position, setPosition] = useState(0);
  const search = caret === null ? undefined : begunMention.exec(typed.slice(0, caret))?.[1];
  const isAsking = search !== undefined;
  const found = useRead(
    "chat.findChatPeople",
    { courseId, roomId, search: search ?? "" },
    { enabled: isAsking, live: false },
  );
  const suggestions: readonly Suggestion[] = isAsking
    ? [...(tutor.name.startsWith(search.toLowerCase()) ? [tutor] : []), ...(found.data?.people ?? [])]
    : [];
  const active = suggestions[Math.min(position, suggestions.length - 1)];
  const optionId = ({ personId }: Suggestion) => `${listId}-${personId}`;

  function choose({ personId, name }: Suggestion) {
    if (caret === null || search === undefined) return;
    const start = `${typed.slice(0, caret - search.length)}${name} `;
    if (personId !== null) chosen.current.set(personId, name);
    setTyped(start + typed.slice(caret));
    setCaret(null);
    queueMicrotask(() => field.current?.setSelectionRange(start.length, start.length));
  }

  return {
    /** Call this when the text changes. */
    onInput(at: number) {
      setCaret(at);
      setPosition(0);
    },
    close: () => setCaret(null),
    /** Returns whether the key was meant for the suggestions. */
    onKeyDown({ key }: KeyboardEvent): boolean {
      if (active === undefined) return false;
      const step = { ArrowDown: 1, ArrowUp: suggestions.length - 1 }[key];
      if (step !== undefined) setPosition((suggestions.indexOf(active) + step) % suggestions.length);
      else if (key === "Enter" || key === "Tab") choose(active);
      else if (key === "Escape") setCaret(null);
      else return false;
      return true;
    },
    /** The people who were chosen and are still named in the text. */
    idsIn: (message: string) =>
      [...chosen.current]
        .flatMap(([id, name]) => (message.includes(`@${name}`) ? id : []))
        .slice(0, mentionsMax),
    fieldProps: {
      "aria-autocomplete": "list" as const,
      ...(active && { "aria-controls": listId, "aria-activedescendant": optionId(active) }),
    },
    list: active && (
      <div
        id={listId}
        className="popover options mention-list"
        role="listbox"
        aria-label={text("messages.suggestions")}
      >
        {suggestions.map((each) => (
          <div
            key={each.personId}
            id={optionId(each)}
            className="option"
            role="option"
            tabIndex={-1}
            aria-selected={each === active}
            data-focused={each === active || undefined}
            // The field keeps the focus, and with it a phone's keyboard.
            onMouseDown={(event) => {
              event.preventDefault();
              choose(each);
            }}
          >
            {each === tutor ? text("messages.tutor") : each.name}
            {each === tutor && <span className="faint">{text("messages.tutorHint")}</span>}
            {each.isStaff && <Badge tone="accent">{text("messages.staff")}</Badge>}
          </div>
        ))}
      </div>
    ),
  };
}
