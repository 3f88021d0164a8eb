import { asTex } from "../../../../../src/shared/math/as-tex.ts";
import { readResultKey } from "../../../../../src/shared/quantities/result-key.ts";
import { Formula } from "../../../shared/markdown/formula.tsx";
import { useSettled } from "../../../ui/settled.ts";
import { text } from "../../../ui/text.ts";

/** How the server reads a final answer. */
export function KeyReading({ answer }: { readonly answer: string }) {
  const key = readResultKey(useSettled(answer));
  if (key.kind === "unreadable") return <p className="field-error">{text("sheet.key.unreadable")}</p>;
  if (key.kind === "words") return <p className="field-hint">{text("sheet.key.words")}</p>;
  if (key.kind === "math")
    return (
      <p className="field-hint">
        {text("sheet.key.math")} <Formula tex={asTex(key.tree, false)} isBlock={false} />{" "}
        {key.quantity?.unit && text("sheet.key.orUnit")}
      </p>
    );
  const isConverted = !key.isUnitFixed && key.quantity.unit !== null;
  return (
    <p className="field-hint">
      {text(isConverted ? "sheet.key.quantity" : "sheet.key.fixedUnit", { reading: key.quantity.text })}
    </p>
  );
}
