/** A submission or answer that has reached a node is never refused because the store is busy. Sent again, it could be late. */
import type { Clock } from "#base/clock.ts";
import { Busy } from "#engines/errors.ts";
import type { Store } from "#engines/store/port.ts";
import { withAccess } from "#engines/store/with-access.ts";

/** Between two tries, each of which has usually waited for seconds. */
export const pauseMs = 250;

/** The same store, but reads and commands wait for as long as it's busy. They still fail if it's gone, full or closing. */
export function patientStore(store: Store, clock: Clock): Store {
  async function untilDone<T>(attempt: () => Promise<T>): Promise<T> {
    for (;;) {
      try {
        return await attempt();
      } catch (error) {
        if (!(error instanceof Busy)) throw error;
      }
      await new Promise<void>((resolve) => clock.after(pauseMs, resolve));
    }
  }
  return withAccess(store, {
    read: (work, options) => untilDone(() => store.read(work, options)),
    write: (work, options) => untilDone(() => store.write(work, options)),
  });
}
