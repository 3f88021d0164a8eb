/** The tables of merges, exports and erasures of people. */

import { z } from "zod";
import { integer, json, text } from "#kernel/declare/column.ts";
import { table } from "#kernel/declare/table.ts";
import { ErasureShare, KnownAs, MergedShare } from "../stored-values.ts";
import { ErasureRemains } from "./erasure-remains.ts";
import type { ErasureState } from "./erasures.ts";

export const personalDataTables = {
  /** A merge of two accounts of one person. It can't be undone. */
  person_merges: table({
    columns: {
      id: text,
      from_id: text,
      from_name: text,
      into_id: text,
      state: text.as<"running" | "done">(),
      slices_done: integer,
      slices_total: integer,
      /** What was moved, by slice. */
      shares: json(z.array(MergedShare)),
      /** Whose grade the admin has chosen, by activity. */
      chosen: json(z.record(z.string(), z.enum(["from", "into"]))).orNull,
      asked_by: text,
      asked_at: integer,
      ended_at: integer.orNull,
    },
    key: ["id"],
    indexes: { person_merges_by_kept: ["into_id", "id"], person_merges_by_state: ["state", "id"] },
    personal: ["from_name"],
    person: {
      theirs: ["into_id"],
      authored: ["asked_by"],
      shown: "Merged accounts",
      leaveOut: ["shares", "slices_done", "slices_total"],
      inView: false,
    },
  }),

  /** Permission to download a person's data for a short time. */
  person_exports: table({
    columns: {
      id: text,
      person_id: text,
      asked_by: text,
      asked_at: integer,
      expires_at: integer,
    },
    key: ["id"],
    indexes: { person_exports_by_end: ["expires_at"], person_exports_by_asker: ["asked_by", "id"] },
    personal: ["person_id", "asked_by"],
    person: {
      theirs: ["person_id"],
      authored: ["asked_by"],
      shown: "Exports of this data",
      whenMerged: "ended",
      inView: false,
    },
  }),

  /** The erasure of a person. Once it is done, the row no longer names them. */
  person_erasures: table({
    columns: {
      id: text,
      /** Null once it is done, like name and address, which identify the person until then. */
      person_id: text.orNull,
      name: text.orNull,
      email: text.orNull,
      state: text.as<ErasureState>(),
      /** The results for each slice, first expected, then actual. */
      shares: json(z.array(ErasureShare)),
      /** Why it couldn't be finished. */
      reason: text.orNull,
      asked_by: text,
      asked_at: integer,
      confirmed_at: integer.orNull,
      ended_at: integer.orNull,
      /** When name and address were removed from this row. Everything else was gone by then. */
      forgotten_at: integer.orNull,
      /** Their accounts, and what else identifies them. Null before the start and once forgotten. */
      known_as: json(KnownAs).orNull,
      /** What remains of the person, and until when. Empty until it is done. */
      remains: json(z.array(ErasureRemains)).withDefault([]),
    },
    key: ["id"],
    indexes: { person_erasures_by_person: ["person_id"] },
    personal: ["person_id", "name", "email", "known_as", "asked_by"],
    // The erasure's own row must name the person until the end, so it isn't erased like their other rows.
    person: { authored: ["asked_by"], inView: false },
  }),
};
