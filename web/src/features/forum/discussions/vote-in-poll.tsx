/** The poll of a discussion. Pressing an option is the vote. */
import { ToggleButton } from "react-aria-components/ToggleButton";
import type { ThreadDetail } from "../../../client/contract.ts";
import { useCommand } from "../../../client/data.ts";
import { Icon } from "../../../ui/icon.tsx";
import { ErrorNotice } from "../../../ui/notice.tsx";
import { text } from "../../../ui/text.ts";
import "../messages.ts";
import "../forum.css";

interface PollProps {
  readonly threadId: string;
  readonly poll: NonNullable<ThreadDetail["poll"]>;
  readonly isClosed: boolean;
}

export function Poll({ threadId, poll: { options, isMultiple, voterCount }, isClosed }: PollProps) {
  const { run, isPending, error } = useCommand("forum.voteInPoll");
  const numbered = options.map((option, index) => ({ ...option, index }));
  function choose(pressed: number) {
    const choices = numbered
      .filter(({ isChosen, index }) => (isMultiple ? isChosen !== (index === pressed) : index === pressed))
      .map(({ index }) => index);
    // The error appears below the options.
    if (choices.length > 0 && !isPending) run({ threadId, choices }).catch(() => undefined);
  }
  return (
    <section className="forum-poll stack-tight" aria-label={text("forum.poll")}>
      {numbered.map(({ text: label, isChosen, count, index }) => (
        <ToggleButton
          key={index}
          className="forum-poll-option"
          style={{ ["--share" as string]: `${(100 * (count ?? 0)) / (voterCount || 1)}%` }}
          isSelected={isChosen}
          isDisabled={isClosed}
          onChange={() => choose(index)}
        >
          <span className="grow">{label}</span>
          {isChosen && <Icon name="check" />}
          {count !== null && <span className="number">{text("forum.pollVotes", { count })}</span>}
        </ToggleButton>
      ))}
      <p className="faint">
        {text("forum.pollVoters", { count: voterCount })}{" "}
        {text(isClosed ? "forum.pollClosed" : isMultiple ? "forum.pollMultiple" : "forum.pollSingle")}
      </p>
      <ErrorNotice error={error} />
    </section>
  );
}
