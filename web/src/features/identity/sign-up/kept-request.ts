/** Remembers a request to join, so that people find their username again after closing the page. Nothing stored here gives access. */
const key = "lyceum-join-request";

export interface JoinRequest {
  readonly joinCode: string;
  readonly title: string;
  readonly requestId: string;
  readonly username: string;
  readonly hasPasskey: boolean;
}

/** Saves the request in the browser. Passing null deletes the saved request. */
export function keepRequest(request: JoinRequest | null): void {
  if (request === null) localStorage.removeItem(key);
  else localStorage.setItem(key, JSON.stringify(request));
}

/** The request for this code, or for any if it's empty. */
export function keptRequest(joinCode: string): JoinRequest | null {
  const request = JSON.parse(localStorage.getItem(key) ?? "null") as JoinRequest | null;
  return joinCode === "" || request?.joinCode === joinCode ? request : null;
}
