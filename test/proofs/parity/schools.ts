/** Three schools that are identical down to the ids, behind different transports: HTTP, gRPC, the command line. */
import { slices } from "#app/slices.ts";
import { present } from "#base/assert.ts";
import type { JsonObject } from "#base/json.ts";
import type { RegisteredOperation } from "#kernel/run/registry.ts";
import { openTestKernel, type TestKernel } from "#kernel/testing.ts";
import { createAuthenticator } from "#slices/identity/api.ts";
import { fixturePassword } from "#slices/identity/fixtures.ts";
import { buildMatrixSchool } from "../../all-slices/matrix-school.ts";
import { openCommandLine } from "./cli-transport.ts";
import { openGrpc } from "./grpc-transport.ts";
import { openHttp } from "./http-transport.ts";
import type { OpenTransport, Outcome, Sending, Taken, TakenFile } from "./transport.ts";

/** The first four get the most different answers. The others have a role around the course. */
export const askers = [
  "teacher",
  "student",
  "admin",
  "nobody",
  "assistant",
  "classmate",
  "observer",
  "colleague",
  "outsider",
] as const;
export type Asker = (typeof askers)[number];

export interface SchoolBehindTransport {
  readonly transport: string;
  readonly operations: readonly RegisteredOperation[];
  /** The matrix's input for an operation. */
  inputOf(operation: string): JsonObject;
  ask(operation: RegisteredOperation, asker: Asker): Promise<Outcome>;
  send(operation: RegisteredOperation, asker: Asker, what: Sent): Promise<Outcome>;
  take(operation: RegisteredOperation, asker: Asker, input: JsonObject): Promise<Taken>;
  goOn(operation: RegisteredOperation, asker: Asker, from: From): Promise<TakenFile>;
  /** Calls the kernel itself, not through the transport, and lets everything that follows happen. Used to prepare things. */
  must<Output>(asker: Asker, operation: string, input: JsonObject): Promise<Output>;
  /** Someone's finished upload, created without the transport. */
  upload(asker: Asker, fileName: string, content: Uint8Array): Promise<string>;
  close(): Promise<void>;
}

interface Sent {
  readonly input: JsonObject;
  readonly sending: Sending;
}

interface From {
  readonly input: JsonObject;
  readonly offset: number;
}

export async function openSchools(): Promise<readonly SchoolBehindTransport[]> {
  const transports = [
    ["HTTP", openHttp],
    ["gRPC", openGrpc],
    ["command line", openCommandLine],
  ] as const;
  const schools: SchoolBehindTransport[] = [];
  for (const [transport, open] of transports) schools.push(await openSchool(transport, open));
  return schools;
}

async function openSchool(
  transport: string,
  open: (kernel: TestKernel) => Promise<OpenTransport>,
): Promise<SchoolBehindTransport> {
  const kernel = await openTestKernel({ slices, authenticator: createAuthenticator });
  const school = await buildMatrixSchool(kernel);
  await kernel.kernel.settle();
  const { people } = school;
  const personOf = (asker: Asker) => present(people[asker], asker);
  /** Null if an earlier call has changed the password or deactivated them. */
  const signIn = async (email: string) => {
    const result = await kernel.call(null, "identity.signIn", { email, password: fixturePassword });
    return "output" in result ? String((result.output as JsonObject).token) : null;
  };
  const opened = await open(kernel);
  const tokens = new Map<Asker, string | null>([["nobody", null]]);
  const tokenOf = async (asker: Asker) => {
    if (!tokens.has(asker)) tokens.set(asker, await signIn(personOf(asker).email));
    return tokens.get(asker) ?? null;
  };
  const inputOf = (operation: string) => present(school.inputs[operation], `an input of ${operation}`)();
  return {
    transport,
    operations: kernel.kernel.registry.operations,
    inputOf,
    async ask(operation, asker) {
      const outcome = await opened.ask(operation, inputOf(operation.name), await tokenOf(asker));
      // Some calls end their own session.
      if (asker !== "nobody" && operation.kind === "command" && "output" in outcome) tokens.delete(asker);
      return outcome;
    },
    send: async (operation, asker, { input, sending }) =>
      opened.send(operation, input, sending, await tokenOf(asker)),
    take: async (operation, asker, input) => opened.take(operation, input, await tokenOf(asker)),
    goOn: async (operation, asker, { input, offset }) =>
      opened.goOn(operation, input, offset, await tokenOf(asker)),
    async must<Output>(asker: Asker, operation: string, input: JsonObject) {
      const output = await kernel.must<Output>(await tokenOf(asker), operation, input);
      await kernel.kernel.settle();
      return output;
    },
    upload: (asker, fileName, content) => kernel.upload(`person:${personOf(asker).id}`, fileName, content),
    async close() {
      await opened.close();
      await kernel.close();
    },
  };
}
