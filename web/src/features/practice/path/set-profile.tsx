/** The onboarding: a goal, interests and time per week. Each can be skipped, and changed later. */
import { useRouter } from "@tanstack/react-router";
import { type FormEvent, type KeyboardEvent, useState } from "react";
import type { ReadOutput } from "../../../client/contract.ts";
import { useCommand, useRead } from "../../../client/data.ts";
import { Button } from "../../../ui/button.tsx";
import { TextField } from "../../../ui/forms/fields.tsx";
import { limitOf } from "../../../ui/forms/form-for.ts";
import { Icon, type IconName } from "../../../ui/icon.tsx";
import { ErrorNotice } from "../../../ui/notice.tsx";
import { text } from "../../../ui/text.ts";
import { Footer, Screen, StepHeading, Waiting } from "../screen.tsx";

type Profile = NonNullable<ReadOutput<"practice.getProfile">["profile"]>;

const steps = ["goal", "interests", "minutesPerWeek"] as const;
const blank: Profile = { goal: null, interests: [], minutesPerWeek: null };
const goals = [
  ["keep_up", "calendar"],
  ["master", "grade"],
  ["explore", "search"],
] as const;
const times = [
  [15, "light"],
  [30, "steady"],
  [60, "serious"],
] as const;
const topics = [
  "science",
  "math",
  "computing",
  "history",
  "languages",
  "arts",
  "business",
  "health",
  "nature",
  "society",
] as const;
/** As many as the server accepts. */
const interestsMax = 8;
const interestLengthMax = limitOf("practice.setProfile", "interests");

export function GoalsPage() {
  const read = useRead("practice.getProfile", {});
  if (read.data !== undefined) return <Onboarding saved={read.data.profile ?? blank} />;
  return (
    <Screen title={text("practice.goals.title")} exit="/">
      <Waiting error={read.error} onRetry={() => void read.refetch()} />
    </Screen>
  );
}

function Onboarding({ saved }: { readonly saved: Profile }) {
  const { history } = useRouter();
  const save = useCommand("practice.setProfile");
  const [profile, setProfile] = useState(saved);
  const [at, setAt] = useState(0);
  const step = steps[at] ?? "goal";
  const isLast = at === steps.length - 1;
  const change = (fields: Partial<Profile>) => setProfile({ ...profile, ...fields });

  /** Saves after each step, so that closing the page loses nothing. */
  async function advance(next: Profile) {
    setProfile(next);
    if ((await save.run(next).catch(() => null)) === null) return;
    if (!isLast) setAt(at + 1);
    else if (history.canGoBack()) history.back();
    else history.replace("/");
  }
  function submit(event: FormEvent) {
    event.preventDefault();
    void advance(profile);
  }
  return (
    <Screen title={text("practice.goals.title")} exit="/" progress={{ done: at, total: steps.length }}>
      <form key={step} className="practice-step" onSubmit={submit}>
        <fieldset className="bare practice-column practice-body">
          <legend>
            <StepHeading>{text(`practice.goals.${step}`)}</StepHeading>
          </legend>
          <p className="soft">{text(`practice.goals.${step}.hint`)}</p>
          {step === "goal" &&
            goals.map(([goal, icon]) => (
              <Option
                key={goal}
                icon={icon}
                title={text(`practice.goals.goal.${goal}`)}
                hint={text(`practice.goals.goal.${goal}.hint`)}
                isChosen={profile.goal === goal}
                onChoose={() => change({ goal })}
              />
            ))}
          {step === "interests" && (
            <Interests chosen={profile.interests} onChange={(interests) => change({ interests })} />
          )}
          {step === "minutesPerWeek" &&
            times.map(([minutes, name]) => (
              <Option
                key={name}
                icon="clock"
                title={text("practice.goals.minutes", { minutes })}
                hint={text(`practice.goals.time.${name}`)}
                isChosen={profile.minutesPerWeek === minutes}
                onChoose={() => change({ minutesPerWeek: minutes })}
              />
            ))}
          <ErrorNotice error={save.error} />
        </fieldset>
        <Footer>
          <div className="practice-actions">
            <Button onPress={() => void advance({ ...profile, [step]: blank[step] })}>
              {text("practice.goals.skip")}
            </Button>
            <Button look="primary" type="submit">
              {text(isLast ? "practice.done" : "practice.continue")}
            </Button>
          </div>
        </Footer>
      </form>
    </Screen>
  );
}

interface OptionProps {
  readonly icon: IconName;
  readonly title: string;
  readonly hint: string;
  readonly isChosen: boolean;
  readonly onChoose: () => void;
}

function Option({ icon, title, hint, isChosen, onChoose }: OptionProps) {
  return (
    <label className="practice-option">
      <Icon name={icon} />
      <span className="grow">
        <strong>{title}</strong> <span className="soft">{hint}</span>
      </span>
      <input type="radio" name="option" checked={isChosen} onChange={onChoose} />
    </label>
  );
}

function Interests({
  chosen,
  onChange,
}: {
  readonly chosen: string[];
  readonly onChange: (chosen: string[]) => void;
}) {
  const [typed, setTyped] = useState("");
  const offered = new Set([...topics.map((topic) => text(`practice.goals.topic.${topic}`)), ...chosen]);
  const isFull = chosen.length >= interestsMax;
  function add() {
    const topic = typed.trim();
    if (topic !== "" && !isFull && !chosen.includes(topic)) onChange([...chosen, topic]);
    setTyped("");
  }
  function addOnEnter(event: KeyboardEvent) {
    if (event.key !== "Enter" || typed === "") return;
    event.preventDefault();
    add();
  }
  return (
    <>
      <div className="practice-chips">
        {[...offered].map((topic) => (
          <label key={topic} className="practice-chip">
            <input
              type="checkbox"
              checked={chosen.includes(topic)}
              disabled={isFull && !chosen.includes(topic)}
              onChange={({ target }) =>
                onChange(target.checked ? [...chosen, topic] : chosen.filter((each) => each !== topic))
              }
            />
            <bdi>{topic}</bdi>
          </label>
        ))}
      </div>
      <TextField
        label={text("practice.goals.other")}
        value={typed}
        onChange={setTyped}
        onBlur={add}
        onKeyDown={addOnEnter}
        maxLength={interestLengthMax}
        isDisabled={isFull}
        isKept={false}
      />
    </>
  );
}
