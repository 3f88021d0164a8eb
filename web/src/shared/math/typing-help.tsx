import { text } from "../../ui/text.ts";
import "./math.css";
import "./messages.ts";

/** The examples use semicolons, so that they mean the same in languages with a decimal comma. */
const examples = [
  ["names", ["v_0", "theta", "e^(-k*t)"]],
  ["solutions", ["x = 2; x = 3", "x = ±2"]],
  ["intervals", ["[0; 5)", "(2; inf)", "0 <= x < 5"]],
  ["vectors", ["(1; 2; 3)"]],
  ["matrices", ["[[1; 2]; [3; 4]]"]],
] as const;

/** Examples of what is hard to guess, folded away. */
export function TypingHelp() {
  return (
    <details className="math-help">
      <summary>{text("math.help")}</summary>
      <dl>
        {examples.map(([topic, ways]) => (
          <div key={topic}>
            <dt>{text(`math.help.${topic}`)}</dt>
            {ways.map((way) => (
              <dd key={way}>
                <code dir="ltr">{way}</code>
              </dd>
            ))}
          </div>
        ))}
      </dl>
    </details>
  );
}
