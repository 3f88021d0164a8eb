import { setTimeout as sleep } from "node:timers/promises";

/** Waits until the demo school at this address has all its courses. Throws if it never will. */
export async function untilDemoReady(url: string): Promise<void> {
  for (; ; await sleep(250)) {
    const response = await fetch(`${url}/demo/ready`);
    const text = await response.text();
    if (response.ok) return;
    if (response.status !== 503) throw new Error(`The demo school is incomplete: ${response.status} ${text}`);
  }
}
