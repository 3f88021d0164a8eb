/** The measures of the evaluation. A measure of nothing is null. */

export type Figure = number | null;

export function mean(values: readonly (number | boolean)[]): Figure {
  return values.length === 0
    ? null
    : values.reduce<number>((sum, value) => sum + Number(value), 0) / values.length;
}

/** From the rank of the first right result for each question. Ranks count from 1, and 0 is "not found". */
export function hitFigures(ranks: readonly number[]) {
  return {
    hit1: mean(ranks.map((rank) => rank === 1)),
    hit5: mean(ranks.map((rank) => rank >= 1 && rank <= 5)),
    mrr: mean(ranks.map((rank) => (rank === 0 ? 0 : 1 / rank))),
  };
}

/** Normalized discounted cumulative gain, with linear gains as in trec_eval and BEIR. */
export function ndcg(ranked: readonly string[], gains: ReadonlyMap<string, number>, depth: number): number {
  const discounted = (list: readonly number[]) =>
    list.slice(0, depth).reduce((sum, gain, at) => sum + gain / Math.log2(at + 2), 0);
  return (
    discounted(ranked.map((id) => gains.get(id) ?? 0)) / discounted([...gains.values()].sort((a, b) => b - a))
  );
}

/** The area under the ROC curve: how often a positive scores higher than a negative. Ties count half. */
export function areaUnderCurve(positives: readonly number[], negatives: readonly number[]): Figure {
  return mean(
    positives.flatMap((one) => mean(negatives.map((other) => (Math.sign(one - other) + 1) / 2)) ?? []),
  );
}

/** A Markdown table that also lines up in a terminal. The keys of the first row are its head. */
export function table(rows: readonly Readonly<Record<string, string | Figure>>[]): string {
  const head = Object.keys(rows[0] ?? {});
  const shown = (value: string | Figure = null) =>
    typeof value === "number" ? value.toFixed(3) : (value ?? "–");
  const body = rows.map((row) => head.map((name) => shown(row[name])));
  const widths = head.map((name, at) =>
    Math.max(name.length, ...body.map((cells) => cells[at]?.length ?? 0)),
  );
  return [head, widths.map((width) => "-".repeat(width)), ...body]
    .map((cells) => `| ${cells.map((cell, at) => cell.padEnd(widths[at] ?? 0)).join(" | ")} |`)
    .join("\n");
}

/** What an evaluation found: for programs, of its first variant, and for people, of all. */
export interface Report {
  readonly json: object;
  readonly text: string;
}
