/**
 * Keeps what people type until they send it, so that Escape, a reload, a closed tab or an expired session loses
 * nothing. Drafts belong to one person and are removed when they sign out or someone else signs in. Fields with secrets
 * never use this.
 */
const prefix = "lyceum-draft:";
/** The start of the storage keys of unfinished uploads. These keys contain the names of files. */
export const uploadPrefix = "lyceum-upload:";
/** Tells the other tabs that the person has signed out. */
const signedOutKey = "lyceum-signed-out";
/** Older drafts are ignored. */
const keptMsMax = 60 * 86_400_000;

/** Stored with the fields until one of them changes: the idempotency key that they were sent with. */
export const sentKeyField = "#key";

/** The fields of one form by name, as JSON. */
export type DraftFields = Readonly<Record<string, unknown>>;

/** Null before signing in, and while viewing as someone else. */
let owner: string | null = null;
/** Drafts that the browser refused to store. They last until the page closes, so it asks before that. */
const unstored = new Map<string, string>();
const listeners = new Map<string, Set<() => void>>();

/** Removes everyone else's drafts. Pass null if no one is signed in as themselves. */
export function openDraftsOf(personId: string | null): void {
  owner = personId;
  if (personId !== null) removeDrafts((key) => !key.startsWith(`${prefix}${personId}:`));
}

/** Also tells the other tabs, so that they stop showing the person's data. */
export function forgetDraftsAtSignOut(): void {
  removeDrafts(() => true);
  for (const key of keysIn(attempt(() => localStorage)))
    if (key.startsWith(uploadPrefix)) localStorage.removeItem(key);
  attempt(() => localStorage.setItem(signedOutKey, String(Date.now())));
}

/** Returns a function that stops listening. */
export function onSignedOutElsewhere(leave: () => void): () => void {
  const hear = ({ key, newValue }: StorageEvent) => {
    if (key === signedOutKey && newValue !== null) leave();
  };
  // The Back button can bring a page back from memory, with all that it showed.
  const lastSignOut = () => attempt(() => localStorage.getItem(signedOutKey));
  const known = lastSignOut();
  const listening = new AbortController();
  addEventListener("storage", hear, { signal: listening.signal });
  addEventListener("pageshow", () => lastSignOut() !== known && leave(), { signal: listening.signal });
  return () => listening.abort();
}

/** The number of forms with unsent text. */
export function countDrafts(): number {
  return keysIn(storeInUse()).filter((key) => key.startsWith(keyOf(""))).length + unstored.size;
}

/** Empty if there is no draft. */
export function draftOf(name: string): DraftFields {
  const key = keyOf(name);
  const kept = unstored.get(key) ?? attempt(() => storeInUse().getItem(key)) ?? null;
  if (kept === null) return {};
  try {
    const { at, fields } = JSON.parse(kept) as { readonly at?: unknown; readonly fields?: unknown };
    if (
      typeof at === "number" &&
      Date.now() - at < keptMsMax &&
      typeof fields === "object" &&
      fields !== null
    )
      return fields as DraftFields;
  } catch {
    // The stored value isn't ours: ignore it.
  }
  return {};
}

/** Pass `undefined` if the field is back to its original value. */
export function keepField(name: string, field: string, value: unknown): void {
  const { [field]: before, [sentKeyField]: _, ...others } = draftOf(name);
  if (JSON.stringify(before) === JSON.stringify(value)) return;
  write(name, value === undefined ? others : { ...others, [field]: value });
}

/** Call this when the form has been sent. */
export function forgetDraft(name: string): void {
  write(name, {});
}

/** Updates the open form too. Pass no fields to discard the draft, or the old ones to undo that. */
export function replaceDraft(name: string, fields: DraftFields): void {
  write(name, fields);
  for (const listener of listeners.get(name) ?? []) listener();
}

/** Returns a function that stops listening. */
export function onReplaced(name: string, listener: () => void): () => void {
  const ofForm = listeners.get(name) ?? new Set();
  listeners.set(name, ofForm.add(listener));
  return () => {
    ofForm.delete(listener);
    if (ofForm.size === 0) listeners.delete(name);
  };
}

function write(name: string, fields: DraftFields): void {
  const key = keyOf(name);
  unstored.delete(key);
  if (Object.keys(fields).length === 0) attempt(() => storeInUse().removeItem(key));
  else {
    const kept = JSON.stringify({ at: Date.now(), fields });
    attempt(() => storeInUse().setItem(key, kept));
    if (attempt(() => storeInUse().getItem(key)) !== kept) unstored.set(key, kept);
  }
  if (unstored.size > 0) addEventListener("beforeunload", askBeforeLeaving);
  else removeEventListener("beforeunload", askBeforeLeaving);
}

function askBeforeLeaving(event: BeforeUnloadEvent): void {
  event.preventDefault();
}

/** Before people sign in, drafts end with the tab, because no one knows whose they are. */
function storeInUse(): Storage {
  return owner === null ? sessionStorage : localStorage;
}

function keyOf(name: string): string {
  return `${prefix}${owner ?? ""}:${name}`;
}

function removeDrafts(isMeant: (key: string) => boolean): void {
  unstored.clear();
  removeEventListener("beforeunload", askBeforeLeaving);
  for (const store of [attempt(() => localStorage), attempt(() => sessionStorage)])
    for (const key of keysIn(store)) if (key.startsWith(prefix) && isMeant(key)) store?.removeItem(key);
}

function keysIn(store: Storage | undefined): string[] {
  return Object.keys(store ?? {});
}

/** Browsers can block storage or run out of space. */
export function attempt<Value>(use: () => Value): Value | undefined {
  try {
    return use();
  } catch {
    return undefined;
  }
}
