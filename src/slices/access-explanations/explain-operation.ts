import { z } from "zod";
import type { JsonObject } from "#base/json.ts";
import { exactTime } from "#base/time.ts";
import { invalidField } from "#kernel/declare/errors.ts";
import { hasRole } from "#kernel/declare/policy.ts";
import { parseInput } from "#kernel/declare/problems.ts";
import { explain, requirePerson } from "./explain.ts";
import { Explanation, inputLengthMax, operation, operationNameLengthMax, personIdField } from "./schema.ts";

/** Decides whether a person could run any operation with this input, without running it. For admins and developers. */
export const explainOperation = operation({
  name: "access.explainOperation",
  summary: "Explains whether a person can call an operation with an input, and why.",
  kind: "read",
  input: z.strictObject({
    personId: personIdField,
    operation: z
      .string()
      .max(operationNameLengthMax)
      .meta({ description: "The name of the operation, such as materials.getMaterial." }),
    input: z
      .string()
      .max(inputLengthMax)
      .default("{}")
      .meta({ description: 'Its input as JSON: {"materialId":"…"}.' }),
  }),
  output: Explanation,
  policy: hasRole("admin"),
  underView: "closed",
  examples: [
    {
      summary: "Can this person create courses?",
      input: {
        personId: "01890a5d-ac96-774b-bcce-b302099a8057",
        operation: "courses.listCourses",
        input: '{"view":"all"}',
      },
    },
  ],
  async handle({ input, db, now, slices }) {
    const asked = slices.flatMap((slice) => slice.operations).find(({ name }) => name === input.operation);
    if (asked === undefined)
      throw invalidField(
        "operation",
        "There is no operation with this name. The API reference lists them all.",
      );
    const person = await requirePerson(db, input.personId);
    const one = {
      act: null,
      operation: asked,
      input: parseInput(asked.input, parsed(input.input)) as JsonObject,
    };
    return explain({ db, slices, now: exactTime(now) }, { person, thing: null, asked: [one] });
  },
});

function parsed(text: string): unknown {
  try {
    return JSON.parse(text);
  } catch {
    throw invalidField("input", 'This must be JSON, like {"courseId":"…"}.');
  }
}
