/** Everything that belongs to the observers slice. */
import type { Slice } from "#kernel/declare/slice.ts";
import { createPairingCode } from "./create-pairing-code.ts";
import { endLink } from "./end-link.ts";
import { getObservers } from "./get-observers.ts";
import { invitedObservers, observesSomeone } from "./instructor-resets.ts";
import { linkObserver } from "./link-observer.ts";
import { listObserved } from "./list-observed.ts";
import { migrations } from "./migrations.ts";
import { observersPerson } from "./person-life.ts";
import { redeemPairingCode } from "./redeem-pairing-code.ts";
import { revokePairingCode } from "./revoke-pairing-code.ts";
import { observersTables } from "./tables.ts";

export const observersSlice = {
  name: "observers",
  grpcService: "ObserversService",
  uses: ["identity", "courses"],
  summary: "Parents, tutors and advisers who can see how a student is doing.",
  operations: [
    createPairingCode,
    revokePairingCode,
    redeemPairingCode,
    linkObserver,
    endLink,
    getObservers,
    listObserved,
  ],
  staysOpen: [{ reason: "Choosing who can follow their progress." }],
  migrations,
  withinSections: [{ reason: "Their own family." }],
  tables: observersTables,
  person: observersPerson,
  contributes: [observesSomeone, invitedObservers],
} as const satisfies Slice;
