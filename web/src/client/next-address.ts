/** The path to open after signing in. Never leads to another site. */
export function nextAddress(search: string): string {
  const next = new URLSearchParams(search).get("next") ?? "/";
  const target = URL.canParse(next, location.origin) ? new URL(next, location.origin) : null;
  // "/.//evil.example" is on this site, but its path alone would lead to that one.
  const isHere = target?.origin === location.origin && !target.pathname.startsWith("//");
  return next.startsWith("/") && isHere && target.pathname !== "/sign-in"
    ? `${target.pathname}${target.search}${target.hash}`
    : "/";
}
