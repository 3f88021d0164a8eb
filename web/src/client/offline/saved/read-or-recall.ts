/**
 * Every read of the app goes through here. The school is always asked first. Its answer is saved, and shown again if it
 * can't be reached. The head start loads this file, so it must not import React.
 */
import { CallError, isRefusal, offline, patiently, type ReadAnswer, readOnce } from "../../client.ts";
import { reportConnection } from "../../connection.ts";
import type { ReadInput, ReadName, ReadOutput } from "../../contract.ts";
import { deviceOwner, isOffline, isOwnerHere, isViewing, onDeviceChange } from "../device.ts";
import { linkToSavedFiles, saveOpenedFiles } from "./saved-files.ts";
import { findSavedRead, maySave, removeSavedRead, savedReadPath, saveRead } from "./saved-reads.ts";

/** On a bad connection, requests hang instead of failing. After this time, the app starts with what it has. */
const startMsMax = 5_000;
const unclaimedMax = 50;
const whoAmIPath = savedReadPath("identity.whoAmI", {});

/** Answers that arrived before the page knew who is signed in, each with the function that saves it. */
const unclaimed = new Map<string, () => void>();
let hasReachedSchool = false;
let isOutdated = false;

onDeviceChange(() => {
  if (isOwnerHere()) for (const save of unclaimed.values()) save();
  if (isOwnerHere() || isViewing()) unclaimed.clear();
});
setTimeout(() => {
  if (!hasReachedSchool && deviceOwner() !== null) reportConnection("lost");
}, startMsMax);

/** Like a patient read. Without a network, it answers from the device, or fails without waiting. */
export async function readOrRecall<Name extends ReadName>(
  name: Name,
  input: ReadInput<Name>,
  signal?: AbortSignal,
): Promise<ReadAnswer<Name>> {
  const answer = await patiently(async () => {
    const fresh = ask(name, input, signal);
    if (deviceOwner() === null || (await isAnswered(fresh))) return fresh;
    isOutdated = true;
    const output = maySave(name, input) ? await recall(savedReadPath(name, input)) : undefined;
    if (output !== undefined) return { output: output as ReadOutput<Name>, digest: null };
    // A page that had a connection waits for it as usual, because its server may only be restarting.
    if (navigator.onLine && hasReachedSchool) return fresh;
    return (await isAnswered(fresh, { waits: true })) ? fresh : null;
  }, signal);
  if (answer === null) throw offline();
  return answer;
}

/** Whether pages show something that must be loaded again once the school answers. */
export function hasOutdatedReads(): boolean {
  return isOutdated;
}

export function markReadsCurrent(): void {
  isOutdated = false;
}

async function ask<Name extends ReadName>(name: Name, input: ReadInput<Name>, signal?: AbortSignal) {
  const path = savedReadPath(name, input);
  const courseId = courseIdOf(input);
  try {
    const answer = await readOnce(name, input, signal);
    hasReachedSchool = true;
    if (maySave(name, input)) remember(path, answer.output, courseId);
    return answer;
  } catch (error) {
    unclaimed.delete(path);
    if (deviceOwner() !== null) void forgetRefused(path, error).catch(() => {});
    throw error;
  }
}

/** False if the school is out of reach. Unless it `waits`, it's enough that another call has found that out. */
function isAnswered(fresh: Promise<unknown>, { waits = false } = {}): Promise<boolean> {
  const { promise, resolve } = Promise.withResolvers<boolean>();
  fresh.then(
    () => resolve(true),
    (error: unknown) => resolve(!(error instanceof CallError && error.isPassing)),
  );
  if (waits) return promise;
  const check = () => isOffline() && resolve(false);
  check();
  return promise.finally(onDeviceChange(check));
}

function remember(path: string, output: unknown, courseId: string): void {
  function save() {
    if (path === whoAmIPath && !isOwnSession(output as ReadOutput<"identity.whoAmI">)) return;
    // If the device is full, the page just isn't there offline.
    saveRead(path, output, courseId).then(
      () => saveOpenedFiles(output),
      () => {},
    );
  }
  if (isOwnerHere()) save();
  else if (!isViewing() && unclaimed.size < unclaimedMax) unclaimed.set(path, save);
}

/** Whether the school has answered for the owner of this device, as themselves. */
export function isOwnSession({ person, view }: ReadOutput<"identity.whoAmI">): boolean {
  return person.id === deviceOwner() && view === null;
}

async function recall(path: string): Promise<unknown> {
  try {
    const output = await findSavedRead(path);
    await linkToSavedFiles(output);
    return output;
  } catch {
    // A damaged store is like an empty one.
    return undefined;
  }
}

/** After a session has ended, the app no longer opens offline. Its downloads wait for the person to sign in again. */
async function forgetRefused(path: string, error: unknown): Promise<void> {
  if (isRefusal(error)) await removeSavedRead(path);
  else if (error instanceof CallError && error.status === 401) await removeSavedRead(whoAmIPath);
}

/** Reads of materials and posts don't name their course, but the page's address does. */
function courseIdOf(input: object): string {
  if ("courseId" in input) return String(input.courseId);
  return Object.keys(input).length === 0
    ? ""
    : (/^\/courses\/([\w-]{36})/.exec(location.pathname)?.[1] ?? "");
}
