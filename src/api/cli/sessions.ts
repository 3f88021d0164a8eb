/** Signs in with a second step, and keeps the session and the device's token in the profile. */
import { randomUUID } from "node:crypto";
import { isDeepStrictEqual } from "node:util";
import type { JsonObject, JsonValue } from "#base/json.ts";
import { latestPosition } from "#kernel/run/position.ts";
import type { RegisteredOperation } from "#kernel/run/registry.ts";
import { type CallResult, callOperation } from "./client.ts";
import { CliFailure } from "./failure.ts";
import type { Run, RunDependencies } from "./run.ts";
import { sisters } from "./servers.ts";
import { askSecrets } from "./terminal.ts";

/** Tells the server that this device has signed in before. */
export function recallDevice(
  { sessions }: RunDependencies,
  { profiles, profileName, server }: Run,
  operation: RegisteredOperation,
  input: JsonObject,
): void {
  const kept = profiles.get(profileName);
  if (kept?.deviceToken === undefined || kept.server !== server) return;
  const takes = sessions.opens.includes(operation.name) && "deviceToken" in operation.input.shape;
  if (takes && input.deviceToken === undefined) input.deviceToken = kept.deviceToken;
}

/** Asks for the code if sign-in has a second step. */
export async function withSecondStep(
  dependencies: RunDependencies,
  { client, session }: Run,
  operation: RegisteredOperation,
  result: CallResult,
): Promise<CallResult> {
  const { completes, opens } = dependencies.sessions;
  const { output } = result;
  const completing = completes === undefined ? undefined : dependencies.registry.byName(completes.operation);
  if (completes === undefined || completing === undefined || !opens.includes(operation.name)) return result;
  if (output === null || typeof output !== "object" || Array.isArray(output)) return result;
  const challenge = output[completes.challenge];
  if (typeof challenge !== "string") return result;
  const [code = ""] = await askSecrets(dependencies.terminal, [
    "Code from your authenticator app, or a recovery code",
  ]);
  return callOperation(client, session, completing, {
    input: { [completes.challenge]: challenge, [completes.code]: code },
    idempotencyKey: randomUUID(),
  });
}

/** Saves the new token and position. Returns the output without the token. */
export async function keepSession(
  dependencies: RunDependencies,
  run: Run,
  operation: RegisteredOperation,
  result: CallResult,
): Promise<JsonValue> {
  const { profiles, profileName, server, ca } = run;
  const kept = profiles.get(profileName);
  const ours = kept !== null && kept.server === server ? kept : null;
  const position = latestPosition(result.position, ours?.position ?? null);
  const opens = dependencies.sessions.opens.includes(operation.name);
  const ends = dependencies.sessions.ends.includes(operation.name);
  const { output } = result;
  if (
    opens &&
    typeof output === "object" &&
    output !== null &&
    !Array.isArray(output) &&
    typeof output.token === "string" &&
    output.token !== ""
  ) {
    const { token, deviceToken: given, ...rest } = output;
    const deviceToken = typeof given === "string" && given !== "" ? given : ours?.deviceToken;
    const others = await otherNodes(dependencies, run);
    await profiles.keep(
      profileName,
      {
        server,
        others,
        token: String(token),
        position: result.position,
        ...(deviceToken === undefined ? {} : { deviceToken }),
        ...(ca === null ? {} : { ca }),
      },
      true,
    );
    return rest;
  }
  if (ours === null) return output;
  // Nodes can change, so each response updates the list for the next command.
  const others = result.nodes === null ? ours.others : sisters(server, result.nodes);
  if (ends || position !== ours.position || !isDeepStrictEqual(others, ours.others))
    await profiles.keep(
      profileName,
      { ...ours, ...(others === undefined ? {} : { others }), token: ends ? null : ours.token, position },
      false,
    );
  return output;
}

/** The addresses of the school's other nodes, for when this one is down. */
async function otherNodes(
  dependencies: RunDependencies,
  { client, server, session }: Run,
): Promise<readonly string[]> {
  const { operation, addressesIn } = dependencies.nodes;
  const known = session.servers.all.filter((each) => each !== server);
  if (operation === null) return known;
  try {
    const { output } = await callOperation(client, session, operation, { input: {}, idempotencyKey: "" });
    return sisters(server, addressesIn(output));
  } catch (error) {
    // The user's command has succeeded, so keep the known addresses instead of failing over this update.
    if (error instanceof CliFailure) return known;
    throw error;
  }
}
