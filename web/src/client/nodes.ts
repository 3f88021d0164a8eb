/**
 * Chooses the node that calls go to. If it can't be reached, the same call goes to the next node with the same key, so
 * it only runs once. This only works for nodes on the same host, because browsers don't send the session's cookie to
 * others. People get links to those.
 */
/** A node retries for 10 seconds, so one that takes longer than this is down. */
const answerMsMax = 20_000;
const readyMsMax = 2_000;

/** Empty for the node that served the page; otherwise the origin of another one. */
let current = "";
let sisters: readonly string[] = [];

/** Sets the nodes to try when the current one is down. */
export function askAlso(origins: readonly string[]): void {
  sisters = origins;
}

export function atNode(path: string): string {
  return current + path;
}

export function originInUse(): string {
  return current === "" ? location.origin : current;
}

/** Whether another node has taken over from the one that served the page. */
export function hasMoved(): boolean {
  return current !== "";
}

function nodesInOrder(): string[] {
  return [current, ...["", ...sisters].filter((node) => node !== current)];
}

/** Tries the node in use first, then all others. */
export async function fetchFromNodes(path: string, init: RequestInit): Promise<Response> {
  const order = nodesInOrder();
  let failure: unknown = null;
  for (const node of order) {
    const limit = new AbortController();
    const timer = setTimeout(() => limit.abort(), answerMsMax);
    try {
      const response = await fetch(node + path, {
        ...init,
        credentials: "include",
        signal: init.signal == null ? limit.signal : AbortSignal.any([init.signal, limit.signal]),
      });
      // A stream can take long. Its reader notices when the node goes silent.
      if (response.headers.get("content-type")?.startsWith("text/event-stream")) clearTimeout(timer);
      current = response.status === 503 ? await readyNode(node, order) : node;
      return response;
    } catch (error) {
      if (init.signal?.aborted) throw error;
      failure = error;
    }
  }
  throw failure;
}

/** A node with a full disk or old data still answers, but refuses calls. Returns the node for the next attempt. */
async function readyNode(refusing: string, all: readonly string[]): Promise<string> {
  if (sisters.length === 0) return refusing;
  for (const node of new Set([refusing, ...all])) {
    const signal = AbortSignal.timeout(readyMsMax);
    if ((await fetch(`${node}/readyz`, { signal }).catch(() => null))?.ok) return node;
  }
  return refusing;
}

/** Moves to another node if the one in use doesn't quickly say that it's ready. Returns whether it has moved. */
export async function leaveUnlessReady(): Promise<boolean> {
  const doubted = current;
  const ready = await readyNode(doubted, nodesInOrder());
  if (ready !== doubted) current = ready;
  return ready !== doubted;
}

/** Reloads the page from the node in use. */
export function openHereAnew(): void {
  if (hasMoved()) location.replace(atNode(`${location.pathname}${location.search}${location.hash}`));
  else location.reload();
}

/** Looks for a node that answers. Uploads need this, because they don't use `fetchFromNodes`. */
export async function findNode(): Promise<boolean> {
  return fetchFromNodes("/healthz", {}).then(
    () => true,
    () => false,
  );
}

/** Saves a file that an operation has returned. Without the parameter, a PDF or a picture would replace the page. */
export function startDownload({ url }: { readonly url: string }): void {
  location.assign(`${atNode(url)}?download`);
}
