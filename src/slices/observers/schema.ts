/** The API's types for observers, and all limits. */

import { z } from "zod";
import { dayMs, minuteMs } from "#base/time-units.ts";
import { personField } from "#kernel/declare/person-field.ts";
import { idField, PersonName } from "#slices/courses/api.ts";

/** Observers per student. */
export const observersMax = 20;
/** Students per observer. Parents have a few, advisers many. */
export const observedStudentsMax = 500;
/** Unused codes per student. */
export const pairingCodesMax = 5;
/** How long a code is valid. */
export const pairingCodeMs = 7 * dayMs;
/** Wrong codes per person in 15 minutes. */
export const pairingAttemptsMax = 10;
export const pairingAttemptsWindowMs = 15 * minuteMs;

export const personIdField = personField("the person");
export const studentIdField = personField("the student");
export const observerLinkIdField = idField("the link");

export const ObserverLink = z
  .object({
    linkId: z.string(),
    observer: PersonName,
    student: PersonName,
    origin: z.enum(["admin", "pairing_code"]).meta({
      id: "ObserverLinkOrigin",
      description: "Whether an admin created the link, or the student's pairing code.",
    }),
    madeAt: z.int().meta({ description: "Milliseconds UTC." }),
  })
  .meta({ id: "ObserverLink" });
export type ObserverLink = z.output<typeof ObserverLink>;

export const PairingCode = z
  .object({
    pairingCodeId: z.string(),
    madeAt: z.int().meta({ description: "Milliseconds UTC." }),
    expiresAt: z.int().meta({ description: "Milliseconds UTC." }),
  })
  .meta({ id: "PairingCode" });
export type PairingCode = z.output<typeof PairingCode>;

export const Observers = z
  .object({
    student: PersonName,
    observers: z.array(ObserverLink).meta({ description: "The student's observers, latest first." }),
    pairingCodes: z
      .array(PairingCode)
      .meta({ description: "Unused codes. The code itself is shown only when it's created." }),
  })
  .meta({ id: "Observers" });
