/** How much each person may store, apart from the course's limit. Admins set it for the whole school. */

import type { Database } from "#engines/store/port.ts";
import type { StorageLimits } from "../schema.ts";
import type { SchoolTable } from "../tables.ts";
import { findSchool } from "./school.ts";

const defaultBytes = 1_000_000_000;

/** The limits in the school's row, or the defaults. */
export function storageLimits(school: SchoolTable | null): StorageLimits {
  return {
    questionBytesMax: school?.question_bytes_max ?? defaultBytes,
    tutorBytesMax: school?.tutor_bytes_max ?? defaultBytes,
    attemptBytesMax: school?.attempt_bytes_max ?? defaultBytes,
  };
}

/** The limits that apply now. */
export async function loadStorageLimits(database: Database): Promise<StorageLimits> {
  return storageLimits(await findSchool(database));
}
