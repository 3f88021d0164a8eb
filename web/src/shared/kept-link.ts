/**
 * Remembers a link to a course until people have signed in. It's kept in the browser, because the server would log it
 * as part of the sign-in page's address.
 */
const key = "lyceum-course-link";
/** Long enough to find an invitation email, but short, because people share devices. */
const keptMsMax = 3_600_000;

export function keepLink(token: string): void {
  localStorage.setItem(key, JSON.stringify({ token, at: Date.now() }));
}

/** Returns null if there's no link or it's too old. */
export function keptLink(): string | null {
  const kept = localStorage.getItem(key);
  if (kept === null) return null;
  try {
    const { token, at } = JSON.parse(kept) as { readonly token?: unknown; readonly at?: unknown };
    if (typeof token === "string" && typeof at === "number" && Date.now() - at < keptMsMax) return token;
  } catch {
    // The stored value isn't ours: ignore it.
  }
  forgetLink();
  return null;
}

export function forgetLink(): void {
  localStorage.removeItem(key);
}
