/** What the school allows, and its limits and budgets. */
import { useState } from "react";
import { numberIn } from "../../../../src/shared/text/typed-number.ts";
import type { CommandOutput, ReadOutput } from "../../client/contract.ts";
import { useCommand } from "../../client/data.ts";
import { Button } from "../../ui/button.tsx";
import { changedFields } from "../../ui/forms/changed-fields.ts";
import { Checkbox, Select } from "../../ui/forms/choices.tsx";
import { TextField } from "../../ui/forms/fields.tsx";
import { Form } from "../../ui/forms/form.tsx";
import { NumberField } from "../../ui/forms/number-field.tsx";
import { text } from "../../ui/text.ts";
import { toast } from "../../ui/toast.tsx";
import "./messages.ts";
import { formFor } from "../../ui/forms/form-for.ts";
import { ConsentSelect } from "./consent-select.tsx";

const form = formFor("language-models.updateRules", [
  "studentAnswers",
  "courseAnswers",
  "studentBudget",
  "courseBudget",
  "schoolBudget",
  "parallelCalls",
  "currency",
]);

export type Rules = CommandOutput<"language-models.updateRules">;

const limits = ["studentAnswers", "courseAnswers"] as const;
const budgets = ["studentBudget", "courseBudget", "schoolBudget"] as const;
const amounts = [...limits, ...budgets, "parallelCalls"] as const;
const plans = ["shared", "fixed", "growing"] as const;
type Amount = (typeof amounts)[number];
type Edits = Partial<Omit<Rules, Amount> & Record<Amount, string>>;

/** Fields that weren't touched follow the server and aren't sent, so other admins' changes are kept. */
export function RulesSection({
  settings: { rules, answerCost },
}: {
  readonly settings: ReadOutput<"language-models.getSettings">;
}) {
  const { run } = useCommand("language-models.updateRules");
  const [edits, setEdits] = useState<Edits>({});
  const edit = (change: Edits) => setEdits((before) => ({ ...before, ...change }));
  const { consent, keepsText, addsStudentBudgets, sharesSchoolBudget, currency } = { ...rules, ...edits };
  const choices = { addsStudentBudgets, ...(sharesSchoolBudget !== undefined && { sharesSchoolBudget }) };
  const plan = addsStudentBudgets ? "growing" : sharesSchoolBudget ? "shared" : "fixed";
  const next = { ...rules, consent, keepsText, ...choices, currency: currency.toUpperCase() };
  for (const name of amounts) if (edits[name] !== undefined) next[name] = numberIn(edits[name]);
  const changes = changedFields(next, rules);
  const answers = Math.floor(next.studentBudget / answerCost);

  const amountField = (name: Amount) => (
    <NumberField
      key={name}
      {...form.field(name)}
      label={text(`language-models.${name}`)}
      value={edits[name] ?? String(rules[name])}
      onChange={(value) => edit({ [name]: value })}
    />
  );

  async function save(_fields: unknown, key: string) {
    // A changed budget is sent with the choices, because otherwise the server treats it as a fixed limit.
    await run(budgets.some((name) => name in changes) ? { ...changes, ...choices } : changes, key);
    setEdits({});
    toast(text("language-models.rules.saved"));
  }

  return (
    <section className="section" aria-labelledby="model-rules">
      <h2 id="model-rules">{text("language-models.rules.title")}</h2>
      <div className="card">
        <Form draft="model-rules" onSubmit={save}>
          {({ isPending }) => (
            <>
              <div className="stack prose">
                <ConsentSelect
                  label={text("language-models.rules.consent")}
                  value={consent}
                  onChange={(value) => edit({ consent: value })}
                />
                <p className="field-hint">{text("language-models.rules.consentHint")}</p>
                <Checkbox isSelected={keepsText} onChange={(value) => edit({ keepsText: value })}>
                  {text("language-models.rules.keepsText")}
                </Checkbox>
              </div>
              <h3>{text("language-models.rules.daily")}</h3>
              <div className="model-fields">{limits.map(amountField)}</div>
              <h3>{text("language-models.rules.monthly")}</h3>
              <div className="stack-tight prose">
                <Select
                  label={text("language-models.rules.plan")}
                  options={plans.map((value) => ({
                    value,
                    label: text(`language-models.rules.plan.${value}`),
                  }))}
                  value={plan}
                  onChange={(value) =>
                    edit({ addsStudentBudgets: value === "growing", sharesSchoolBudget: value === "shared" })
                  }
                />
                <p className="field-hint">{text(`language-models.rules.${plan}Hint`)}</p>
              </div>
              <div className="model-fields">
                {budgets.filter((name) => name !== "courseBudget" || plan !== "shared").map(amountField)}
                <TextField
                  {...form.field("currency")}
                  label={text("language-models.currency")}
                  value={currency}
                  onChange={(value) => edit({ currency: value })}
                  autoComplete="off"
                />
              </div>
              {Number.isFinite(answers) && <p>{text("language-models.rules.buys", { count: answers })}</p>}
              <p className="field-hint">{text("language-models.rules.limitsHint")}</p>
              <h3>{text("language-models.rules.queue")}</h3>
              <div className="model-fields">{amountField("parallelCalls")}</div>
              <p className="field-hint">{text("language-models.rules.queueHint")}</p>
              <div>
                <Button type="submit" isPending={isPending} isDisabled={Object.keys(changes).length === 0}>
                  {text("save")}
                </Button>
              </div>
            </>
          )}
        </Form>
      </div>
    </section>
  );
}
