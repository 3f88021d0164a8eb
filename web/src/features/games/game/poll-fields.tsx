/** The polls and word clouds of a new game. */
import { Button } from "../../../ui/button.tsx";
import { Checkbox } from "../../../ui/forms/choices.tsx";
import { TextField } from "../../../ui/forms/fields.tsx";
import { formFor } from "../../../ui/forms/form-for.ts";
import { linesIn } from "../../../ui/forms/form-values.ts";
import { text } from "../../../ui/text.ts";

const rows = formFor("games.createGame", ["polls.text", "polls.options", "polls.isFirst"]);

export interface TypedPoll {
  readonly key: number;
  readonly type: "poll" | "word_cloud";
  readonly text: string;
  readonly options: string;
  readonly isFirst: boolean;
}

/** The poll as the server takes it. */
export function pollOf({ key: _, options, ...poll }: TypedPoll) {
  return { ...poll, options: linesIn(options) };
}

interface PollFieldsProps {
  readonly polls: readonly TypedPoll[];
  readonly onChange: (change: (polls: readonly TypedPoll[]) => readonly TypedPoll[]) => void;
}

export function PollFields({ polls, onChange }: PollFieldsProps) {
  const add = (type: TypedPoll["type"]) =>
    onChange((all) => [
      ...all,
      { key: (all.at(-1)?.key ?? 0) + 1, type, text: "", options: "", isFirst: false },
    ]);
  const change = (at: number, changes: Partial<TypedPoll>) =>
    onChange((all) => all.map((poll, place) => (place === at ? { ...poll, ...changes } : poll)));
  return (
    <>
      {polls.map((poll, at) => (
        <div key={poll.key} className="card stack-tight">
          <TextField
            {...rows.field("text", at)}
            label={text(`games.${poll.type}`)}
            value={poll.text}
            onChange={(typed) => change(at, { text: typed })}
            autoFocus
          />
          {poll.type === "poll" && (
            <TextField
              {...rows.field("options", at)}
              label={text("games.pollOptions")}
              value={poll.options}
              onChange={(options) => change(at, { options })}
              rows={3}
              isRequired
            />
          )}
          <div className="row row-apart">
            <Checkbox
              {...rows.field("isFirst", at)}
              isSelected={poll.isFirst}
              onChange={(isFirst) => change(at, { isFirst })}
            >
              {text("games.pollFirst")}
            </Checkbox>
            <Button look="quiet" onPress={() => onChange((all) => all.toSpliced(at, 1))}>
              {text("games.removePoll")}
            </Button>
          </div>
        </div>
      ))}
      <div className="row">
        <Button icon="plus" onPress={() => add("poll")}>
          {text("games.addPoll")}
        </Button>
        <Button icon="plus" onPress={() => add("word_cloud")}>
          {text("games.addWordCloud")}
        </Button>
      </div>
    </>
  );
}
