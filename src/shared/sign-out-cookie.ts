/**
 * Scripts can't remove the session's cookie, so a page signs out by setting this one. That works without a network. From
 * then on, the server only accepts the browser's session in order to end it.
 */
export function signOutCookieName(isSecure: boolean): string {
  // The prefix keeps other hosts of the same domain from signing people out.
  return isSecure ? "__Host-lyceum-signed-out" : "lyceum-signed-out";
}
