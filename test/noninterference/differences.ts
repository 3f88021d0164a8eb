/** Says where the answers of two schools differ. Everything that the comparison ignores is in this file. */
import type { TableRows } from "#app/testing/known-ids.ts";
import { timeOfId } from "#base/ids.ts";
import { minuteMs } from "#base/time-units.ts";
import type { Observations } from "./observe.ts";

/** A UUIDv7, and its time. */
const anId = /([0-9a-f]{8}-[0-9a-f]{4})-7[0-9a-f]{3}-[0-9a-f]{4}-[0-9a-f]{12}/g;

/** The ids that both schools have. */
export function sharedIds(first: TableRows, second: TableRows): ReadonlySet<string> {
  const idsIn = (rows: TableRows) => new Set(JSON.stringify(rows).match(anId));
  return idsIn(first).intersection(idsIn(second));
}

/** One line for each question with different answers. */
export function differencesOf(
  first: Observations,
  second: Observations,
  shared: ReadonlySet<string>,
): string[] {
  return [...new Set([...first.keys(), ...second.keys()])].flatMap((question) => {
    const [one, other] = [comparable(first.get(question), shared), comparable(second.get(question), shared)];
    if (one === other) return [];
    // How a request is refused may show that its id exists. No one can guess an id, so that tells nothing new.
    const isGuess = question.match(anId)?.some((id) => !shared.has(id));
    if (isGuess && [one, other].every((answer) => answer.startsWith('{"failure"'))) return [];
    let at = 0;
    while (one[at] === other[at]) at++;
    const excerpt = (text: string) => text.slice(Math.max(0, at - 120), at + 120);
    return `${question}\n  first:  ${excerpt(one)}\n  second: ${excerpt(other)}`;
  });
}

/** The tables whose rows differ in more than what the comparison ignores. */
export function tablesThatDiffer(first: TableRows, second: TableRows, shared: ReadonlySet<string>): string[] {
  return first
    .filter((entry, at) => comparable(entry, shared) !== comparable(second[at], shared))
    .map(([table]) => table);
}

function comparable(value: unknown, shared: ReadonlySet<string>): string {
  return (
    JSON.stringify(value ?? null)
      // Sealed tokens are encrypted with real randomness.
      .replaceAll(/eyJ[\w.-]+/g, "<token>")
      // Background work runs on the full minute. The random part of its ids depends on how much else it had to do.
      .replaceAll(anId, (id, time) =>
        shared.has(id) && timeOfId(id) % minuteMs !== 0 ? id : `<id of ${time}>`,
      )
      // A gap between the sort keys of materials shows that something is or was there, but not what.
      .replaceAll(/"order":\d+/g, '"order":0')
  );
}
