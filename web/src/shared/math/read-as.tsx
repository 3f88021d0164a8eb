import { text } from "../../ui/text.ts";
import { Formula } from "../markdown/formula.tsx";
import "./math.css";
import "./messages.ts";

/** How an answer or key was read. `tex` is empty if it wasn't understood. */
export function ReadAs({ tex }: { readonly tex: string }) {
  if (tex === "") return <p className="field-hint">{text("math.notRead")}</p>;
  return (
    <p className="field-hint math-reading">
      {text("math.readAs")} <Formula tex={`\\displaystyle ${tex}`} isBlock={false} />
    </p>
  );
}
