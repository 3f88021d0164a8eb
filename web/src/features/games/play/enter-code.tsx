/** The short join page, and the form for a player's name. */
import type { ReactNode } from "react";
import { limitOf } from "../../../ui/forms/form-for.ts";
import { text } from "../../../ui/text.ts";
import { digitsIn, joinPath } from "../paths.ts";
import { LineForm } from "./line-form.tsx";
import { type Problem, Scene } from "./scene.tsx";
import { Emblem } from "./shapes.tsx";

const codeDigits = 7;
const nameLengthMax = limitOf("games.game.join", "name");

export function EnterCode() {
  async function open(typed: string): Promise<Problem | null> {
    const code = digitsIn(typed);
    if (code.length !== codeDigits) return { code: "invalid_input", message: text("play.codeLength") };
    location.assign(joinPath(code));
    return null;
  }
  return (
    <Scene kind="form" title={text("play.title")} top={<Emblem />}>
      <LineForm
        label={text("play.code")}
        action={text("play.enter")}
        field={{ inputMode: "numeric", placeholder: "000 0000", className: "code-field" }}
        onSubmit={open}
      />
    </Scene>
  );
}

interface EnterNameProps {
  readonly title: string;
  readonly suggestedName: string;
  readonly action: string;
  readonly onSubmit: (name: string) => Promise<Problem | null>;
  readonly children: ReactNode;
}

export function EnterName({ title, suggestedName, action, onSubmit, children }: EnterNameProps) {
  return (
    <Scene kind="form" title={title} top={<Emblem />}>
      <LineForm
        label={text("play.name")}
        hint={text("play.nameHint")}
        action={action}
        field={{ defaultValue: suggestedName, maxLength: nameLengthMax }}
        onSubmit={onSubmit}
      />
      {children}
    </Scene>
  );
}
