import { listText } from "../../../ui/list-text.ts";
import { text } from "../../../ui/text.ts";
import type { Trial } from "../item-types.ts";

/** Why a tried mathematical answer is right or wrong. Students never see this. */
export function Explanation({ step, reason, counterexample }: Trial["explanations"][number]) {
  const values = counterexample?.values.map(({ name, value }) => `${name} = ${value}`) ?? [];
  return (
    <p>
      {step !== null && <strong>{text("bank.step", { number: step })} · </strong>}
      {text(`bank.reason.${reason}`)}{" "}
      {counterexample &&
        text(values.length > 0 ? "bank.differsAt" : "bank.differs", {
          ...counterexample,
          values: listText(values),
        })}
    </p>
  );
}
