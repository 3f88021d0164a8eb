/**
 * The registry has every operation of every slice, with its name on each transport. Transports only know the registry, not the
 * slices. The names are derived here and written nowhere else.
 */

import { z } from "zod";
import { assert } from "#base/assert.ts";
import { gradesWouldChange } from "#shared/final-refusal.ts";
import { createKindFiller } from "../contributions/declared-kinds.ts";
import { gradeChangesInput, gradeChangesOutput } from "../contributions/grade-changes.ts";
import type { Operation } from "../declare/operation.ts";
import { systemOnly } from "../declare/policy.ts";
import type { Slice } from "../declare/slice.ts";
import { assertReadersDeclared } from "../person/declared-readers.ts";
import { type InputLimits, inputLimitsOf } from "./input-limits.ts";

export interface RegisteredOperation extends Operation {
  readonly slice: string;
  readonly method: "GET" | "POST";
  /** `/api/v1/courses/create-course` */
  readonly path: string;
  /** `CoursesService` */
  readonly grpcService: string;
  /** `CreateCourse` */
  readonly grpcMethod: string;
  /** `["courses", "create-course"]` */
  readonly cliCommand: readonly [string, string];
  /** `courses_create_course` */
  readonly toolName: string;
  /** The limits that transports check before they parse. */
  readonly inputLimits: InputLimits;
  /** The output as its slice declares it, without `gradeChanges`. */
  readonly ownOutput: z.ZodType;
  /** The output without secret fields, as idempotency records keep it. */
  readonly storedOutput: z.ZodType;
}

export interface Registry {
  readonly slices: readonly Slice[];
  readonly operations: readonly RegisteredOperation[];
  byName(name: string): RegisteredOperation | undefined;
}

/** Walking and compiling all schemas takes a tenth of a second, and a registry never changes. */
const created = new WeakMap<readonly Slice[], Registry>();

export function createRegistry(slices: readonly Slice[]): Registry {
  const registry = created.get(slices) ?? registryOf(slices);
  created.set(slices, registry);
  return registry;
}

function registryOf(slices: readonly Slice[]): Registry {
  const byName = new Map<string, RegisteredOperation>();
  const tableOwners = new Map<string, string>();
  const withKinds = createKindFiller(slices);
  for (const slice of slices) {
    assertReadersDeclared(slice);
    for (const table of Object.keys(slice.tables)) {
      const owner = tableOwners.get(table);
      assert(owner === undefined, `table ${table} is claimed by both ${owner} and ${slice.name}`);
      tableOwners.set(table, slice.name);
    }
    for (const operation of slice.operations) {
      const registered = register(slice, {
        ...operation,
        input: withKinds(operation.input),
        output: withKinds(operation.output),
      });
      assert(!byName.has(registered.name), `operation ${registered.name} is declared twice`);
      byName.set(registered.name, registered);
    }
  }
  const operations = [...byName.values()];
  for (const { name, stream } of operations)
    for (const command of stream?.commands ?? [])
      assert(
        byName.get(command)?.policy === systemOnly,
        `${name} runs ${command} as Lyceum itself, so that must be systemOnly and registered`,
      );
  return { slices, operations, byName: (name) => byName.get(name) };
}

function register(slice: Slice, declared: Operation): RegisteredOperation {
  const operation = withGradeChanges(declared);
  const [first, verbNoun, ...rest] = operation.name.split(".");
  assert(
    first === slice.name &&
      verbNoun !== undefined &&
      rest.length === 0 &&
      /^[a-z][A-Za-z0-9]*$/.test(verbNoun),
    `operation ${operation.name} must be named ${slice.name}.<verbNoun>`,
  );
  assert(
    operation.accepts === null || "uploadId" in operation.input.shape,
    `operation ${operation.name} accepts a blob, so its input needs an uploadId`,
  );
  const words = verbNoun.replaceAll(/([A-Z])/g, "-$1").toLowerCase();
  return {
    ...operation,
    slice: slice.name,
    audience: operation.audience ?? slice.audience ?? null,
    method: operation.kind === "read" ? "GET" : "POST",
    path: `/api/v1/${slice.name}/${words}`,
    grpcService: slice.grpcService,
    grpcMethod: operation.grpcMethod ?? verbNoun.charAt(0).toUpperCase() + verbNoun.slice(1),
    cliCommand: [slice.name, words],
    toolName: `${slice.name}_${words}`.replaceAll("-", "_"),
    inputLimits: inputLimitsOf(operation.input),
    ownOutput: declared.output,
    storedOutput: withoutSecrets(operation),
  };
}

/** All commands that can change released grades ask and report in the same way. */
function withGradeChanges(operation: Operation): Operation {
  const { name, input, output, refusals, changesGrades } = operation;
  if (changesGrades === null) return operation;
  assert(output instanceof z.ZodObject, `${name} changes grades, so its output is an object`);
  return {
    ...operation,
    input: input.safeExtend(gradeChangesInput),
    output: output.safeExtend(gradeChangesOutput),
    refusals: { ...refusals, [gradesWouldChange]: "conflict" },
  };
}

function withoutSecrets(operation: Operation): z.ZodType {
  const secrets = Object.keys(operation.secrets);
  if (secrets.length === 0) return operation.output;
  assert(
    operation.output instanceof z.ZodObject,
    `${operation.name} has secret fields, so its output is an object`,
  );
  const shape = operation.output.shape;
  for (const secret of secrets) assert(secret in shape, `${operation.name} has no output field ${secret}`);
  return z.object(Object.fromEntries(Object.entries(shape).filter(([field]) => !secrets.includes(field))));
}
