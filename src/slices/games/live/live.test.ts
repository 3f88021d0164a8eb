/** Live games, played through the real room. */
import assert from "node:assert/strict";
import { test } from "node:test";
import type { JsonObject } from "#base/json.ts";
import { hourMs } from "#base/time-units.ts";
import { tablesOf } from "#engines/store/port.ts";
import { connectMember, restartRooms, type TestMember } from "#kernel/rooms/testing/members.ts";
import type { Persona } from "../../courses/fixtures.ts";
import { eachCourse } from "../../courses/testing.ts";
import { materialsSlice } from "../../materials/slice.ts";
import { questionBankSlice } from "../../question-bank/slice.ts";
import { buildAttempt, buildQuiz } from "../../quizzes/fixtures.ts";
import { quizzesSlice } from "../../quizzes/slice.ts";
import { buildGame } from "../fixtures.ts";
import type { ListedGame } from "../schema.ts";
import { gamesSlice } from "../slice.ts";
import { loadGame } from "./load.ts";
import { step } from "./step.ts";
import type { LiveView, PersonalView } from "./views.ts";

type Member = TestMember<LiveView, PersonalView>;

eachCourse("live games", [materialsSlice, questionBankSlice, quizzesSlice, gamesSlice], (built) => {
  const room = "games.game";
  const settle = () => built().test.kernel.rooms.settle();
  const call = <Output>(name: string, input: JsonObject, as: Persona = "instructor") =>
    built().test.must<Output>(built().people[as].token, name, input);
  const send = async (member: Member, name: string, data: object = {}) => {
    const refusal = await member.send(name, data);
    await settle();
    return refusal?.code ?? null;
  };
  async function wait(ms: number) {
    await built().test.clock.advance(ms);
    await settle();
  }

  async function openGame(settings: JsonObject = {}, more: JsonObject = {}) {
    const game = await buildGame(built(), { settings: { countdownSeconds: 0, ...settings }, ...more });
    const connect = (as: Persona | null, token: string | null = null): Promise<Member> =>
      connectMember(
        built().test.kernel,
        { room, code: game.code ?? "", ...(token === null ? {} : { token }) },
        as && built().people[as].token,
      );
    const host = await connect("instructor");
    return {
      ...game,
      host,
      connect,
      async join(name: string, as: Persona | null = null) {
        const member = await connect(as);
        assert.equal(await send(member, "join", { name }), null);
        return member;
      },
      next: () => send(host, "next", { phase: host.view.phase, number: host.view.number }),
      answer: (member: Member, text: string, number = host.view.number) =>
        send(member, "answer", { number, text }),
    };
  }

  test("a whole game keeps the key until each reveal, and looks the same after a takeover in every phase", async () => {
    const polls = [{ type: "word_cloud", text: "One word" }];
    const { gameId, host, join, next, answer } = await openGame(
      { countdownSeconds: 3, teamCount: 2 },
      { polls },
    );
    const [ada, bo] = [await join("Ada", "student"), await join("Bo")];
    const everyone = [host, ada, bo];
    const phases: string[] = [];
    async function takeOver() {
      const before = everyone.map(({ view, me }) => ({ view, me }));
      await restartRooms(built().test.kernel);
      assert.deepEqual(
        everyone.map(({ view, me }) => ({ view, me })),
        before,
      );
      phases.push(host.view.phase);
    }
    await takeOver();
    for (const [right, fromBo] of [
      ["11", "11"],
      ["22", "0"],
      ["33", "33"],
      ["vast", "Vast"],
    ] as const) {
      await next();
      await takeOver();
      assert.equal(await answer(ada, right), "too_early");
      await wait(3_000);
      const before = ada.me.player;
      await wait(10_000);
      await answer(ada, right);
      assert.deepEqual(ada.me.player, { ...before, answer: { optionIds: [], text: right } });
      assert.equal(await answer(ada, "1"), "already_answered");
      assert.equal(host.me.host?.answered, 1);
      assert.equal((await call<ListedGame>("games.getGame", { gameId }, "student")).own, null);
      await takeOver();
      for (const { received } of everyone) assert(!received.join().includes(`${right} all along`));
      assert(!bo.received.join().includes(`"${right}"`));
      await answer(bo, fromBo);
      await takeOver();
      await next();
      await takeOver();
    }
    const round = "countdown,question,reveal";
    assert.equal(phases.join(), `lobby,${`${round},leaderboard,`.repeat(3)}${round},podium`);
    assert.deepEqual(
      host.view.top.map(({ name, points }) => [name, points]),
      [
        ["Ada", 3 * 875 + 100 + 200],
        ["Bo", 2 * 875],
      ],
    );
    assert.deepEqual([bo.me.player?.place, bo.me.player?.behind, host.view.teams[0]?.team], [2, 1_175, 0]);
    const { own } = await call<ListedGame>("games.getGame", { gameId }, "student");
    assert.deepEqual(own, { points: 2_925, correct: 3, isFinished: true });
  });

  test("a question waits for a student with more time, who earns the same points", async () => {
    const { course, people } = built();
    await call("activities.setExtension", {
      courseId: course.courseId,
      studentId: people.classmate.id,
      timeFactor: 2,
    });
    const { host, join, next, answer } = await openGame();
    const [slow, guest] = [await join("Slow", "classmate"), await join("Guest")];
    await next();
    await wait(60_000);
    assert.equal(await answer(guest, "11"), "too_late");
    assert.equal(host.view.phase, "question");
    assert.doesNotMatch(host.received.join() + guest.received.join(), /"timeFactor":2/);
    await answer(slow, "11");
    await wait(0);
    assert.deepEqual([host.view.phase, slow.me.player?.points], ["reveal", 625]);
    assert.equal(await answer(guest, "11"), "too_late");
  });

  test("a slow connection costs no points, but pretending to have one gains little", async () => {
    const { gameId, join, next } = await openGame();
    const delays = new Map([
      [await join("Near"), 0],
      [await join("Far"), 400],
      [await join("Liar"), 1_000],
    ]);
    await next();
    const { value: game } = await built().test.kernel.store.read((database) =>
      loadGame(tablesOf(database), gameId),
    );
    assert(game !== null);
    const unused = () => {};
    const context = { now: 0, newId: () => "", save: unused, broadcast: unused, kick: unused, flush: unused };
    for (const [{ id }, roundTripMs] of delays) {
      const receivedAt = game.row.phase_started_at + 10_000 + roundTripMs;
      const data = { number: 1, optionIds: [], text: "11" };
      step(game, { type: "answer", member: { id, profile: null }, data, receivedAt, roundTripMs }, context);
    }
    const elapsed = game.players.map(({ row, answer }) => [row.name, answer?.elapsedMs]);
    assert.deepEqual(Object.fromEntries(elapsed), { Near: 10_000, Far: 10_000, Liar: 10_500 });
  });

  test("an answer can't bring its own clock or points", async () => {
    const { join, next } = await openGame();
    const guest = await join("Guest");
    await next();
    for (const forged of [{ elapsedMs: 0 }, { receivedAt: 0 }, { points: 1_000 }, { text: "1".repeat(101) }])
      assert.equal(await send(guest, "answer", { number: 1, text: "11", ...forged }), "invalid_input");
  });

  test("a refresh or a second tab comes back to the same place", async () => {
    const { connect, join, next, answer } = await openGame();
    const [guest] = [await join("Guest"), await join("Other")];
    await next();
    await answer(guest, "11");
    const again = await connect(null, guest.token);
    assert.deepEqual([again.view, again.me], [guest.view, guest.me]);
    assert.equal(await send(again, "join", { name: "Twin" }), null);
    assert.equal(await answer(again, "12"), "already_answered");
  });

  test("only the host steers, and can remove players and lock the game", async () => {
    const { host, connect, join, next } = await openGame();
    assert.equal(await next(), "no_players");
    const [ada, pest] = [await join("Ada", "student"), await join("Pest")];
    const late = await connect(null);
    assert.equal(await send(late, "join", { name: "ADA" }), "name_taken");
    assert.equal(await send(late, "join", { name: "<script>" }), "name_not_allowed");
    assert.equal(await send(late, "answer", { number: 1, text: "11" }), "not_joined");
    for (const member of [ada, pest])
      for (const [name, data] of Object.entries({
        next: { phase: "lobby", number: 0 },
        end: {},
        lock: { isLocked: true },
        kick: { name: "Ada" },
      }))
        assert.equal(await send(member, name, data), "forbidden");
    await send(host, "kick", { name: "Pest" });
    await send(host, "lock", { isLocked: true });
    await restartRooms(built().test.kernel);
    assert.deepEqual(
      [pest.ended?.code, (await connect(null, pest.token)).ended?.code],
      ["removed", "removed"],
    );
    assert.equal((await connect(null)).ended?.code, "game_locked");
    assert.equal((await connect("student")).me.player?.name, "Ada");
    for (const _ of ["click", "double click"]) await send(host, "next", { phase: "lobby", number: 0 });
    assert.deepEqual([host.view.phase, host.me.host?.playerCount], ["question", 1]);
  });

  test("the host can remove a player whose name grew longer when it was normalized", async () => {
    const { host, join } = await openGame();
    const pest = await join("\u0958".repeat(24));
    assert.equal(await send(host, "kick", { name: pest.me.player?.name }), null);
    assert.equal(pest.ended?.code, "removed");
  });

  test("a prepared game doesn't start if its questions have become an exam", async () => {
    const { host, itemIds, join, next } = await openGame();
    await join("Guest");
    /** Makes a change, and waits until the room has the host's new profile. */
    async function change<Result>(work: () => Promise<Result>): Promise<Result> {
      await wait(5_000);
      const { seq } = host;
      const result = await work();
      await wait(5_000);
      await host.until(() => host.seq !== seq);
      return result;
    }
    const startAnyway = () => send(host, "next", { phase: "lobby", number: 0, revealsExam: true });
    const quizId = await change(() => buildQuiz(built(), [{ itemId: itemIds[1] ?? "" }]));
    assert.equal(await next(), "reveals_exam");
    const attemptId = await change(() => buildAttempt(built(), quizId, { isOpen: true }));
    assert.equal(await startAnyway(), "exam_in_progress");
    await change(() => call("quizzes.submitAttempt", { attemptId }, "student"));
    assert.equal(await startAnyway(), null);
    assert.equal(host.view.phase, "question");
  });

  test("an assistant who becomes a student stops hosting, without reconnecting", async () => {
    const { connect, courseId } = await openGame();
    const { email } = built().people.classmate;
    await call("courses.enrollPerson", { courseId, email, role: "teaching_assistant" });
    const member = await connect("classmate");
    assert.equal(await send(member, "lock", { isLocked: false }), null);
    await call("courses.enrollPerson", { courseId, email, role: "student" });
    await wait(5_000);
    await member.until(() => member.me.host === undefined);
    assert.equal(await send(member, "end"), "forbidden");
  });

  test("a game for the course only keeps guests out", async () => {
    const { connect } = await openGame({ allowsGuests: false });
    for (const as of [null, "outsider", "observer"] as const)
      assert.notEqual((await connect(as)).ended, null);
    assert.equal((await connect("student")).ended, null);
  });

  test("on a timer, simulated players play to the end without the host", async () => {
    const { host, join, next } = await openGame({ pace: "timer", simulatedPlayers: 4 });
    const idle = await join("Idle");
    await next();
    host.close();
    for (let seconds = 0; seconds < 200 && idle.view.phase !== "podium"; seconds += 5) await wait(5_000);
    assert.deepEqual([idle.view.phase, idle.view.hasHost, idle.view.top.length], ["podium", false, 5]);
    assert((idle.view.top[0]?.points ?? 0) > 0);
  });

  test("a game that everyone has left ends automatically, and only what was asked counts", async () => {
    const { gameId, host, join, next, answer } = await openGame();
    const ada = await join("Ada", "student");
    await next();
    await answer(ada, "11");
    for (const member of [host, ada]) member.close();
    await wait(4 * hourMs);
    await built().test.kernel.settle();
    const { isOver, scoredCount, own } = await call<ListedGame>("games.getGame", { gameId }, "student");
    assert.deepEqual([isOver, scoredCount, own?.points], [true, 1, 1_000]);
  });

  test("extra time that is given after a student has joined counts, also after a takeover", async () => {
    const { courseId, join, next, answer } = await openGame();
    const ada = await join("Ada", "student");
    await call("activities.setExtension", { courseId, studentId: built().people.student.id, timeFactor: 2 });
    await wait(5_000);
    await ada.until(() => ada.me.player?.timeFactor === 2);
    await next();
    await restartRooms(built().test.kernel);
    await wait(70_000);
    assert.equal(await answer(ada, "11"), null);
  });

  test("deleting a game sends its players away", async () => {
    const { gameId, join } = await openGame();
    const guest = await join("Guest");
    await call("activities.deleteActivity", { activityId: gameId });
    await guest.until(() => false);
    assert.notEqual(guest.ended, null);
  });

  // Last, because the tests share their course.
  test("no one can join a game in an archived course", async () => {
    const { connect, courseId } = await openGame();
    await call("courses.archiveCourse", { courseId });
    for (const as of [null, "student"] as const) assert.notEqual((await connect(as)).ended, null);
  });
});
