/** The commands of the authorization matrix, for proofs that run them in random order. */
import { present } from "#base/assert.ts";
import type { TestKernel } from "#kernel/testing.ts";
import type { MatrixSchool } from "../../all-slices/matrix-school.ts";

export const roles = ["student", "teacher", "admin"];
/** After these, most other commands are refused, so they come last. */
const final =
  /logout|revoke|deactivate|erase|mergePeople|password|view|archive|trash|delete|remove|\.end|leave|unpublish/i;

/** Runs one after the other, each with its background work. Yields the names of those that succeed. */
export async function* randomCommands(
  test: TestKernel,
  { people, inputs }: MatrixSchool,
  below: (count: number) => number,
): AsyncGenerator<string> {
  const commands = test.kernel.registry.operations
    .filter(({ kind, slice }) => kind === "command" && slice !== "cluster")
    .map(({ name }) => ({ name, place: below(1_000) + (final.test(name) ? 1_000 : 0) }))
    .sort((a, b) => a.place - b.place);
  for (const { name } of commands)
    for (const role of roles) {
      const input = present(inputs[name], `an input for ${name}`)();
      if ("failure" in (await test.call(present(people[role], role).token, name, input))) continue;
      await test.kernel.settle();
      yield name;
      break;
    }
}
