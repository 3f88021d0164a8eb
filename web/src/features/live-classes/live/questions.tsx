/** Open questions, with the most votes first. */
import { type FormEvent, useState } from "react";
import { Button, IconButton } from "../../../ui/button.tsx";
import { TextField } from "../../../ui/forms/fields.tsx";
import { limitOf } from "../../../ui/forms/form-for.ts";
import { text } from "../../../ui/text.ts";
import { useClass } from "./class-context.ts";
import { useQuestionReport } from "./report-question.tsx";

export function Questions() {
  const { view, me, send } = useClass();
  const { host } = me;
  const report = useQuestionReport();
  return (
    <>
      {view.questions.length === 0 ? (
        <p className="soft grow">
          {text(host ? "live-classes.question.noneHost" : "live-classes.question.none")}
        </p>
      ) : (
        <ul className="class-list" aria-label={text("live-classes.questions")}>
          {view.questions.map(({ questionId, text: question, votes }) => {
            const isOn = me.upvoted.includes(questionId);
            const close = (as: "answered" | "dismissed") => void send("closeQuestion", { questionId, as });
            return (
              <li key={questionId}>
                <Button
                  icon="up"
                  aria-pressed={isOn}
                  data-on={isOn}
                  onPress={() => void send("upvote", { questionId, isOn: !isOn })}
                >
                  {votes}{" "}
                  <span className="visually-hidden">
                    {text("live-classes.question.upvote", { question })}
                  </span>
                </Button>
                <div className="grow">
                  <p dir="auto">{question}</p>
                  {host && <p className="faint">{host.askers[questionId]}</p>}
                </div>
                {host && (
                  <IconButton
                    icon="check"
                    label={text("live-classes.question.answer")}
                    onPress={() => close("answered")}
                  />
                )}
                {(host || me.asked.includes(questionId)) && (
                  <IconButton
                    icon="close"
                    label={text(host ? "live-classes.question.dismiss" : "live-classes.question.withdraw")}
                    onPress={() => close("dismissed")}
                  />
                )}
                {!host && !me.asked.includes(questionId) && report.menuFor(questionId, question)}
              </li>
            );
          })}
        </ul>
      )}
      {host === undefined && <Ask />}
      {report.dialog}
    </>
  );
}

function Ask() {
  const { send } = useClass();
  const [typed, setTyped] = useState("");
  const [isPending, setPending] = useState(false);
  async function submit(event: FormEvent) {
    event.preventDefault();
    if (isPending || typed.trim() === "") return;
    setPending(true);
    if ((await send("ask", { text: typed })) === null) setTyped("");
    setPending(false);
  }
  return (
    <form className="stack-tight" onSubmit={(event) => void submit(event)}>
      <TextField
        label={text("live-classes.question.yours")}
        hint={text("live-classes.question.hint")}
        maxLength={limitOf("live-classes.class.ask", "text")}
        value={typed}
        onChange={setTyped}
        autoComplete="off"
        isRequired
        validationBehavior="aria"
      />
      <Button type="submit" isPending={isPending}>
        {text("live-classes.question.ask")}
      </Button>
    </form>
  );
}
