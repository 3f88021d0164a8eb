/** The fields for the rules of a new game, and how to read them. */
import { useState } from "react";
import { CourseDateField } from "../../../shared/dates/course-date-field.tsx";
import { Button } from "../../../ui/button.tsx";
import { Checkbox, Select } from "../../../ui/forms/choices.tsx";
import { TextField } from "../../../ui/forms/fields.tsx";
import { text } from "../../../ui/text.ts";
import type { Game } from "../game-types.ts";

export type Settings = Game["settings"];
type PollType = "poll" | "word_cloud";
type Fields = Readonly<Record<string, string>>;

export const defaultSettings: Settings = {
  pace: "host",
  scoring: "speed",
  seconds: 20,
  countdownSeconds: 4,
  teamCount: 0,
  allowsGuests: true,
  simulatedPlayers: 0,
};

const simulatedCount = 7;
/** In the list of times, this is "no limit". */
const noLimit = 0;

/** The settings without those that the pace doesn't use. */
export function usedSettings(settings: Settings): Settings {
  if (settings.pace === "homework") return { ...settings, teamCount: 0 };
  return settings.pace === "timer"
    ? { ...settings, seconds: settings.seconds ?? defaultSettings.seconds }
    : settings;
}

/** The polls and word clouds in a submitted form. Only polls have options. */
export function readPolls(fields: Fields) {
  const polls = [];
  for (let at = 0; `polls.${at}.text` in fields; at++) {
    const lines = fields[`polls.${at}.options`]?.split("\n").map((line) => line.trim());
    polls.push({
      type: lines === undefined ? ("word_cloud" as const) : ("poll" as const),
      text: fields[`polls.${at}.text`] ?? "",
      options: lines?.filter((line) => line !== "") ?? [],
      isFirst: `polls.${at}.isFirst` in fields,
    });
  }
  return polls;
}

interface SettingsFieldsProps {
  readonly settings: Settings;
  readonly onChange: (changes: Partial<Settings>) => void;
  readonly timeZone: string;
  /** Opens the part with the polls. */
  readonly needsPolls: boolean;
}

export function SettingsFields({ settings, onChange, timeZone, needsPolls }: SettingsFieldsProps) {
  const { pace, scoring, seconds, countdownSeconds, teamCount } = settings;
  const isLive = pace !== "homework";
  const secondsText = (count: number) => text("games.seconds", { count });
  return (
    <>
      <Select
        label={text("games.pace")}
        value={pace}
        onChange={(chosen) => onChange({ pace: chosen })}
        options={(["host", "timer", "homework"] as const).map((value) => ({
          value,
          label: text(`games.pace.${value}`),
        }))}
      />
      <div className="game-fields">
        <Select
          label={text("games.scoring")}
          value={scoring}
          onChange={(chosen) => onChange({ scoring: chosen })}
          options={(["speed", "gentle", "accuracy"] as const).map((value) => ({
            value,
            label: text(`games.scoring.${value}`),
          }))}
        />
        <NumberSelect
          label={text("games.time")}
          numbers={[10, 20, 30, 60, 120, ...(pace === "timer" ? [] : [noLimit])]}
          value={seconds ?? noLimit}
          describe={(count) => (count === noLimit ? text("games.noLimit") : secondsText(count))}
          onChange={(count) => onChange({ seconds: count === noLimit ? null : count })}
        />
      </div>
      {seconds !== null && <p className="faint">{text("games.timeHint")}</p>}
      {!isLive && (
        <CourseDateField name="closesAt" label={text("games.closesAt")} at={null} timeZone={timeZone} />
      )}
      <details className="game-more" open={needsPolls}>
        <summary>{text("games.more")}</summary>
        <div className="stack">
          {isLive && (
            <>
              <div className="game-fields">
                <NumberSelect
                  label={text("games.teams")}
                  numbers={[0, 2, 3, 4, 5, 6]}
                  value={teamCount}
                  describe={(count) => text(count === 0 ? "games.noTeams" : "games.teamCount", { count })}
                  onChange={(count) => onChange({ teamCount: count })}
                />
                <NumberSelect
                  label={text("games.countdown")}
                  numbers={[0, 4, 10, 20]}
                  value={countdownSeconds}
                  describe={(count) => (count === 0 ? text("games.noCountdown") : secondsText(count))}
                  onChange={(count) => onChange({ countdownSeconds: count })}
                />
              </div>
              <Checkbox
                isSelected={settings.allowsGuests}
                onChange={(allowsGuests) => onChange({ allowsGuests })}
              >
                {text("games.allowsGuests")}
              </Checkbox>
            </>
          )}
          <Checkbox name="isGraded">{text("games.isGraded")}</Checkbox>
          <Checkbox
            isSelected={settings.simulatedPlayers > 0}
            onChange={(isOn) => onChange({ simulatedPlayers: isOn ? simulatedCount : 0 })}
          >
            {text("games.simulated")}
          </Checkbox>
          <PollFields />
        </div>
      </details>
    </>
  );
}

interface NumberSelectProps {
  readonly label: string;
  readonly numbers: readonly number[];
  readonly value: number;
  readonly describe: (number: number) => string;
  readonly onChange: (number: number) => void;
}

/** The value is always on the list, because a game that was made through the API can have any. */
function NumberSelect({ label, numbers, value, describe, onChange }: NumberSelectProps) {
  const options = [...new Set([...numbers, value])].map((number) => ({
    value: String(number),
    label: describe(number),
  }));
  return (
    <Select
      label={label}
      options={options}
      value={String(value)}
      onChange={(chosen) => onChange(Number(chosen))}
    />
  );
}

function PollFields() {
  const [polls, setPolls] = useState<readonly { readonly key: number; readonly type: PollType }[]>([]);
  const add = (type: PollType) => setPolls([...polls, { key: (polls.at(-1)?.key ?? 0) + 1, type }]);
  return (
    <>
      {polls.map(({ key, type }, at) => (
        <div key={key} className="card stack-tight">
          <TextField label={text(`games.${type}`)} name={`polls.${at}.text`} isRequired autoFocus />
          {type === "poll" && (
            <TextField label={text("games.pollOptions")} name={`polls.${at}.options`} rows={3} isRequired />
          )}
          <div className="row row-apart">
            <Checkbox name={`polls.${at}.isFirst`}>{text("games.pollFirst")}</Checkbox>
            <Button look="quiet" onPress={() => setPolls(polls.filter((other) => other.key !== key))}>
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
