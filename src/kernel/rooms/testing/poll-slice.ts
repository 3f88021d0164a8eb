/** A slice with one small room: people vote until the time is up, and can say that they are typing. */
import { z } from "zod";
import { flag, integer, text } from "../../declare/column.ts";
import { Refusal } from "../../declare/errors.ts";
import { operationFor } from "../../declare/operation.ts";
import { allow, denyNotFound, signedIn, signedInPolicy } from "../../declare/policy.ts";
import { type RoomContext, roomFor } from "../../declare/room.ts";
import type { Slice } from "../../declare/slice.ts";
import { declareTables, type RowsOf, table } from "../../declare/table.ts";
import { withoutHistory } from "../../schema/difference.ts";

const tables = declareTables({
  polls: table({
    columns: { id: text, code: text, closes_at: integer, is_closed: flag },
    key: ["id"],
    personal: [],
  }),
  poll_votes: table({ columns: { id: text, poll_id: text, member_id: text }, key: ["id"], personal: [] }),
});
type Tables = RowsOf<typeof tables>;

interface Poll {
  readonly closesAt: number;
  isClosed: boolean;
  total: number;
  readonly votes: Map<string, number>;
  readonly present: Set<string>;
}

type Change =
  { readonly kind: "vote"; readonly id: string; readonly memberId: string } | { readonly kind: "close" };

const operation = operationFor<Tables>();
const room = roomFor<Tables>();

export const pollRoom = room({
  name: "polls.poll",
  messages: {
    vote: { data: z.strictObject({}), durable: true },
    typing: { data: z.strictObject({ text: z.string().max(10_000) }), durable: false },
    kick: { data: z.strictObject({ memberId: z.string() }), durable: false },
  },
  policy: signedInPolicy<{ id: string }, { isHost: boolean }>("has a role", ({ actor }) =>
    actor.kind === "system" || actor.roles.length > 0
      ? { ...allow, found: { isHost: actor.kind === "person" && actor.roles.includes("instructor") } }
      : denyNotFound("poll"),
  ),
  async findByCode(db, code) {
    const poll = await db.selectFrom("polls").select("id").where("code", "=", code).executeTakeFirst();
    return poll === undefined ? null : { id: poll.id, allowsGuests: true };
  },
  async load(db, id): Promise<Poll | null> {
    const poll = await db.selectFrom("polls").selectAll().where("id", "=", id).executeTakeFirst();
    if (poll === undefined) return null;
    const rows = await db.selectFrom("poll_votes").select("member_id").where("poll_id", "=", id).execute();
    const votes = new Map<string, number>();
    for (const { member_id } of rows) votes.set(member_id, (votes.get(member_id) ?? 0) + 1);
    return {
      closesAt: poll.closes_at,
      isClosed: poll.is_closed,
      total: rows.length,
      votes,
      present: new Set(),
    };
  },
  step(poll, input, { save, broadcast, kick, newId }: RoomContext<Change, string>) {
    switch (input.type) {
      case "connected":
        return void poll.present.add(input.member.id);
      case "disconnected":
        return void poll.present.delete(input.member.id);
      case "vote":
        if (poll.isClosed || input.receivedAt > poll.closesAt)
          throw new Refusal("too_late", "The poll has closed.");
        poll.total++;
        poll.votes.set(input.member.id, (poll.votes.get(input.member.id) ?? 0) + 1);
        return save({ kind: "vote", id: newId(), memberId: input.member.id });
      case "typing":
        return broadcast(input.data.text);
      case "kick":
        if (input.member.profile?.isHost !== true)
          throw new Refusal("forbidden", "Only the host can do this.");
        return kick(input.data.memberId, "kicked", "The host has removed you.");
      case "timer":
        poll.isClosed = true;
        return save({ kind: "close" });
    }
  },
  wakeAt: (poll) => (poll.isClosed ? null : poll.closesAt),
  async save({ tx }, id, changes) {
    const votes = changes.filter((change) => change.kind === "vote");
    const rows = votes.map((vote) => ({ id: vote.id, poll_id: id, member_id: vote.memberId }));
    if (rows.length > 0) await tx.insertInto("poll_votes").values(rows).execute();
    if (votes.length < changes.length)
      await tx.updateTable("polls").set({ is_closed: true }).where("id", "=", id).execute();
  },
  view: (poll) => ({ result: poll.isClosed ? poll.total : null }),
  personalView: (poll, { id, profile }) =>
    profile?.isHost ? { total: poll.total, present: poll.present.size } : { votes: poll.votes.get(id) ?? 0 },
});

const createPoll = operation({
  name: "polls.createPoll",
  summary: "Creates a poll.",
  kind: "command",
  input: z.strictObject({ code: z.string(), seconds: z.int() }),
  output: z.strictObject({ id: z.string() }),
  policy: signedIn,
  async handle({ input, tx, now, newId }) {
    const poll = { id: newId(), code: input.code, closes_at: now + input.seconds * 1_000, is_closed: false };
    await tx.insertInto("polls").values(poll).execute();
    return { id: poll.id };
  },
});

const clearPoll = operation({
  name: "polls.clearPoll",
  summary: "Deletes the votes of a poll, or the whole poll.",
  kind: "command",
  input: z.strictObject({ id: z.string(), deletesPoll: z.boolean() }),
  output: z.strictObject({}),
  policy: signedIn,
  async handle({ input, tx }) {
    await tx.deleteFrom("poll_votes").where("poll_id", "=", input.id).execute();
    if (input.deletesPoll) await tx.deleteFrom("polls").where("id", "=", input.id).execute();
    await pollRoom.reload(tx, input.id);
    return {};
  },
});

export const pollSlice = {
  name: "polls",
  grpcService: "PollsService",
  summary: "Polls, for tests of rooms.",
  operations: [createPoll, clearPoll],
  rooms: [pollRoom],
  ...withoutHistory("polls", tables),
} as const satisfies Slice;
