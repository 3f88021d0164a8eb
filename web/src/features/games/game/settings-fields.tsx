/** The fields for the rules of a new game, and how to read them. */

import { type ReactNode, useState } from "react";
import { CourseDateField } from "../../../shared/dates/course-date-field.tsx";
import { CategoryField } from "../../../shared/grading/category-field.tsx";
import { Checkbox, Select } from "../../../ui/forms/choices.tsx";
import { formFor } from "../../../ui/forms/form-for.ts";
import { MoreOptions } from "../../../ui/forms/more-options.tsx";
import { text } from "../../../ui/text.ts";
import type { Game } from "../game-types.ts";

export const form = formFor("games.createGame", ["title", "closesAt", "isGraded", "categoryId"]);
const settingsForm = formFor("games.createGame", ["settings.pace", "settings.scoring"]);

export type Settings = Game["settings"];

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

interface SettingsFieldsProps {
  readonly courseId: string;
  readonly settings: Settings;
  readonly onChange: (changes: Partial<Settings>) => void;
  readonly timeZone: string;
  /** Shows the polls first, because the game has no other questions. */
  readonly needsPolls: boolean;
  /** The polls. */
  readonly children: ReactNode;
}

export function SettingsFields({
  courseId,
  settings,
  onChange,
  timeZone,
  needsPolls,
  children,
}: SettingsFieldsProps) {
  const { pace, scoring, seconds, countdownSeconds, teamCount } = settings;
  const isLive = pace !== "homework";
  const secondsText = (count: number) => text("games.seconds", { count });
  return (
    <>
      <Select
        {...settingsForm.choice("pace", (value) => text(`games.pace.${value}`))}
        label={text("games.pace")}
        value={pace}
        onChange={(chosen) => onChange({ pace: chosen })}
      />
      <div className="game-fields">
        <Select
          {...settingsForm.choice("scoring", (value) => text(`games.scoring.${value}`))}
          label={text("games.scoring")}
          value={scoring}
          onChange={(chosen) => onChange({ scoring: chosen })}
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
        <CourseDateField
          {...form.field("closesAt")}
          label={text("games.closesAt")}
          at={null}
          timeZone={timeZone}
        />
      )}
      {needsPolls && children}
      <MoreOptions label={text("games.more")}>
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
          <GradingFields courseId={courseId} pace={pace} />
          <Checkbox
            isSelected={settings.simulatedPlayers > 0}
            onChange={(isOn) => onChange({ simulatedPlayers: isOn ? simulatedCount : 0 })}
          >
            {text("games.simulated")}
          </Checkbox>
          {!needsPolls && children}
        </div>
      </MoreOptions>
    </>
  );
}

interface GradingFieldsProps {
  readonly courseId: string;
  readonly pace: Settings["pace"];
  readonly game?: Game;
}

/** The fields for grading a game, whether it's new or exists already. */
export function GradingFields({ courseId, pace, game }: GradingFieldsProps) {
  const [isGraded, setGraded] = useState(game?.isGraded ?? false);
  return (
    <>
      <Checkbox {...form.field("isGraded")} isSelected={isGraded} onChange={setGraded}>
        {text("games.isGraded")}
      </Checkbox>
      {isGraded && pace === "homework" && <p className="field-hint">{text("games.gradedShowsAnswers")}</p>}
      {isGraded && (
        <CategoryField {...form.field("categoryId")} courseId={courseId} activityId={game?.gameId} />
      )}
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
