/** How a tutoring server and a runner recognize their school. */
import { hash, timingSafeEqual } from "node:crypto";

const digest = (text: string) => hash("sha256", text, "buffer");

/** Whether the request has the token. Check this before the body is read, so that strangers can't fill the memory. */
export function hasToken(headers: { readonly authorization?: string | undefined }, token: string): boolean {
  return timingSafeEqual(digest(headers.authorization ?? ""), digest(`Bearer ${token}`));
}
