/** An activity's own dates are fields of the form around "Assign to". They are copied and moved with the sections' dates. */
import { fieldOf, instantOf } from "../dates/course-time.ts";
import type { DateName } from "./assignees.ts";

/** By the field's name. Assignments have their own names for two of them. */
const dateNames: Readonly<Record<string, DateName>> = {
  opensAt: "opensAt",
  availableFrom: "opensAt",
  dueAt: "dueAt",
  closesAt: "closesAt",
  untilAt: "closesAt",
};

/** Enters dates in the form around `element` as if they were typed, so that its draft keeps them. */
export function changeMainDates(
  element: Element | null,
  timeZone: string,
  change: (at: number | null, name: DateName) => number | null,
): void {
  for (const input of element?.closest("form")?.querySelectorAll("input") ?? []) {
    const name = dateNames[input.name];
    if (name === undefined) continue;
    const value = fieldOf(change(instantOf(input.value, timeZone), name), timeZone);
    // React ignores the event if the value was set through the element's own property.
    Reflect.set(HTMLInputElement.prototype, "value", value, input);
    input.dispatchEvent(new Event("input", { bubbles: true }));
  }
}
