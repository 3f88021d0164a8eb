/**
 * A student can copy their sign-in to a friend before an exam in a room. That looks the same as a laptop that gets a new address,
 * so we don't refuse it. But a second device only gets the attempt through a command, which tells the proctor.
 * In one room, devices often have the same address and browser. Then only the tab's random name tells them apart.
 */
import { hash } from "node:crypto";
import type { Kysely } from "kysely";
import type { Origin } from "#kernel/declare/operation.ts";
import type { QuizAttemptsTable, QuizzesTables } from "../tables.ts";

type Attempt = Pick<QuizAttemptsTable, "id" | "device">;
type Request = { readonly origin: Origin };
type Command = Request & { readonly tx: Kysely<QuizzesTables> };

const several = "several";

const deviceOf = ({ id }: Attempt, { address, agent }: Origin) => hash("sha256", `${id} ${address} ${agent}`);

/** Whether one sign-in has used the attempt from more than one tab, browser or address. */
export const hasChangedDevice = ({ device }: Attempt) => device === several;

/** Whether the request comes from a second device, and the proctor hasn't been told yet. */
export function isNewDevice(attempt: Attempt, request: Request): boolean {
  return (
    attempt.device !== null &&
    !hasChangedDevice(attempt) &&
    attempt.device !== deviceOf(attempt, request.origin)
  );
}

/** Records the device when a sign-in starts the attempt or takes it over. An attempt that is already flagged for the proctor stays flagged. */
export async function bindDevice({ tx, origin }: Command, attempt: Attempt): Promise<void> {
  if (hasChangedDevice(attempt)) return;
  await tx
    .updateTable("quiz_attempts")
    .set({ device: deviceOf(attempt, origin) })
    .where("id", "=", attempt.id)
    .execute();
}

/** Flags the attempt on the proctor's monitor as used from several devices. Does nothing unless it's an exam in a room. */
export async function tellProctor(tx: Command["tx"], { id, device }: Attempt): Promise<void> {
  if (device !== null)
    await tx.updateTable("quiz_attempts").set({ device: several }).where("id", "=", id).execute();
}

/** Lets a new device in, so that no answer is lost when the IP address changes, and tells the proctor. Returns the updated context. */
export async function admitDevice<Context extends Command & { readonly found: { readonly row: Attempt } }>(
  context: Context,
): Promise<Context> {
  const { tx, found } = context;
  if (!isNewDevice(found.row, context)) return context;
  await tellProctor(tx, found.row);
  return { ...context, found: { ...found, row: { ...found.row, device: several } } };
}
