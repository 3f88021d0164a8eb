/** The result of a poll. */
import { locale, text } from "../../../ui/text.ts";

export function PollBars({
  options,
}: {
  readonly options: readonly { readonly text: string; readonly votes: number }[];
}) {
  const total = options.reduce((sum, { votes }) => sum + votes, 0);
  const percent = new Intl.NumberFormat(locale, { style: "percent" });
  return (
    <div className="stack-tight">
      <ul className="class-bars">
        {[...options.entries()].map(([option, { text: label, votes }]) => (
          <li key={option} style={{ backgroundSize: `${(100 * votes) / (total || 1)}% 100%` }}>
            <bdi className="grow">{label}</bdi>
            <span>{percent.format(votes / (total || 1))}</span>
          </li>
        ))}
      </ul>
      <p className="faint">{text("live-classes.votes", { count: total })}</p>
    </div>
  );
}
