/**
 * A whole class in which two people see and hear each other through a real LiveKit, on a desktop and a phone. Then the
 * bad cases: forged tokens, a media server that is down, and a student who is removed and tries an old token. Needs
 * `livekit-server` on PATH. Screenshots go to `SCREENSHOTS`, or to a new temporary folder.
 */
import assert from "node:assert/strict";
import { once } from "node:events";
import { mkdtemp, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import type { Page } from "playwright-core";
import { WebSocket } from "ws";
import { answers, startChildServer } from "#app/cluster/local/child-server.ts";
import { people } from "#app/demo/school.ts";
import { findPrograms } from "#app/fleet/local/programs.ts";
import { withoutModel } from "#app/testing/environment.ts";
import { freePorts } from "#base/free-ports.ts";
import { createLiveKit } from "#engines/media-server/livekit.ts";
import { say } from "../../../web/test/app-text.ts";
import { type Demo, openDemo } from "../../../web/test/demo.ts";
import * as steps from "../../../web/test/live-classes/class-journey.ts";
import type { ProofOptions } from "../run.ts";

export const hasSample = false;

const { button, choose, until } = steps;
const [hostName, studentName] = [people.ines.name, people.mira.name];
const secret = "a-secret-only-for-this-proof-0123456789";

interface Setting extends steps.Journey {
  readonly demo: Demo;
  readonly classId: string;
  readonly print: ProofOptions["print"];
}

export async function prove({ print }: ProofOptions): Promise<void> {
  await using cleanUp = new AsyncDisposableStack();
  const folder = process.env.SCREENSHOTS ?? (await mkdtemp(join(tmpdir(), "lyceum-class-")));
  const { port, start } = await configureLiveKit(folder);
  let livekit = await start();
  cleanUp.defer(async () => void (await livekit.stop()));
  const demo = await openDemo({
    ...withoutModel,
    LYCEUM_LIVEKIT_URL: `ws://lyceum:${secret}@127.0.0.1:${port}`,
  });
  cleanUp.defer(demo.close);
  async function open(who: "ines" | "mira", look: typeof steps.phone) {
    const profile = await demo.profileOf(who, { ...look, scheme: who === "mira" ? "dark" : "light" });
    await profile.grantPermissions(["camera", "microphone"]);
    profile.setDefaultTimeout(60_000);
    return profile.newPage();
  }
  const journey = steps.beginJourney(
    await open("ines", steps.desktop),
    await open("mira", steps.phone),
    folder,
  );
  const { host, student, look } = journey;
  cleanUp.defer(async () => {
    for (const [name, page] of Object.entries({ host, student }))
      await page.screenshot({ path: join(folder, `last-${name}.png`) });
  });

  await steps.startAndJoin(journey, demo.courseId, async (page) => {
    await button(page, "live-classes.camera.start").click();
    await button(page, "live-classes.microphone.start").click();
    await until(page, `document.querySelector("meter")?.value > 0.1`);
    await look(page, page === host ? "lobby-host" : "lobby-student");
  });
  const setting = { ...journey, demo, print, classId: host.url().split("/").at(-1) ?? "" };
  await seeAndHear(setting, "both see and hear each other");
  await look(host, "video-host");
  await look(student, "video-student");
  await steps.presentAndDraw(journey);
  await steps.talk(journey);
  await hostControls(setting);
  await forgeTokens(setting, port);

  process.kill(livekit.pid, "SIGKILL");
  await student.getByText(say("live-classes.call.down")).waitFor({ timeout: 180_000 });
  await steps.playGame(journey);
  await look(host, "down-host");
  await look(student, "down-student");
  print("LiveKit was killed: the page says so, and a game starts anyway");
  livekit = await start();
  await host.getByRole("radio", { name: say("live-classes.shows.people"), exact: true }).click();
  await seeAndHear(setting, "LiveKit is back, and without a click both see and hear each other");

  await removeStudent(setting);
  await steps.endAndKeep(journey);
  await look(student, "notes-student");
  assert.deepEqual(journey.problems, []);
  print(`screenshots are in ${folder}`);
}

async function configureLiveKit(folder: string) {
  const { "livekit-server": program } = findPrograms(["livekit-server"]);
  const [port = 0, udpPort = 0] = await freePorts(2);
  const configFile = join(folder, "livekit.yaml");
  const rtc = {
    udp_port: udpPort,
    tcp_port: 0,
    node_ip: "127.0.0.1",
    use_external_ip: false,
    enable_loopback_candidate: true,
    ips: { includes: ["127.0.0.1/32"] },
    // Otherwise browsers would ask public servers.
    stun_servers: ["127.0.0.1:3478"],
  };
  await writeFile(
    configFile,
    JSON.stringify({
      port,
      bind_addresses: ["127.0.0.1"],
      keys: { lyceum: secret },
      room: { auto_create: false },
      rtc,
    }),
  );
  async function start() {
    const server = startChildServer({
      name: "LiveKit",
      command: [program, "--config", configFile],
      logFile: join(folder, "livekit.log"),
      // It would wait for everyone to leave.
      stopSignal: "SIGKILL",
      isReady: () => answers(`http://127.0.0.1:${port}`),
    });
    await server.ready();
    return server;
  }
  return { port, start };
}

async function seeAndHear({ host, student, print }: Setting, what: string): Promise<void> {
  await Promise.all([
    plays(host, say("live-classes.videoOf", { name: studentName })),
    plays(student, say("live-classes.videoOf", { name: hostName })),
  ]);
  const peaks = await Promise.all([host, student].map(hears));
  print(
    `${what} (new frames on both sides; peaks of sound ${peaks.map((peak) => peak.toFixed(2)).join(" and ")})`,
  );
}

/** Waits until the video with this label has shown 10 more frames. */
async function plays(page: Page, label: string): Promise<void> {
  await page.getByLabel(label, { exact: true }).scrollIntoViewIfNeeded();
  const frames = `document.querySelector('video[aria-label="${label}"]')?.getVideoPlaybackQuality().totalVideoFrames`;
  await until(page, `${frames} > ${await page.evaluate(frames)} + 10`);
}

/** The fake microphone beeps. Returns the loudest sample once the page plays that. */
async function hears(page: Page): Promise<number> {
  await until(page, `document.querySelector("audio")?.paused === false`);
  const peak = await page.evaluate<number>(`(async () => {
    const context = new AudioContext();
    const analyser = new AnalyserNode(context, { fftSize: 32768 });
    context.createMediaStreamSource(document.querySelector("audio").srcObject).connect(analyser);
    const samples = new Float32Array(analyser.fftSize);
    let loudest = 0;
    for (let attempt = 0; attempt < 100 && loudest < 0.02; attempt++) {
      // This runs in the page, which has none of our helpers.
      await new Promise((done) => setTimeout(done, 300));
      analyser.getFloatTimeDomainData(samples);
      loudest = Math.max(...samples);
    }
    await context.close();
    return loudest;
  })()`);
  assert(peak >= 0.02, "there is no sound");
  return peak;
}

async function hostControls({ host, student, look, print }: Setting): Promise<void> {
  async function decide(key: string) {
    await button(host, "live-classes.hostControls").click();
    await host.getByRole("menuitem", { name: say(key) }).click();
  }
  await decide("live-classes.draw.allow");
  await steps.drag(student, [0.7, 0.6], [0.8, 0.8], [0.9, 0.6]);
  await button(host, "live-classes.screen.start").click();
  await plays(student, say("live-classes.screenOf", { name: hostName }));
  await button(host, "live-classes.screen.stop").click();
  await student.locator(".class-board .imageEditorContainer").waitFor();
  await look(student, "drawing-student");
  await look(host, "drawing-host");

  await decide("live-classes.muteAll");
  await button(student, "live-classes.microphone.start").waitFor();
  await decide("live-classes.speak.forbid");
  await student.getByText(say("live-classes.listening")).waitFor();
  await host.getByLabel(say("live-classes.videoOf", { name: studentName })).waitFor({ state: "detached" });
  await button(host, "live-classes.invite").click();
  await button(student, "live-classes.microphone.start").click();
  await button(student, "live-classes.camera.start").click();
  await plays(host, say("live-classes.videoOf", { name: studentName }));
  print("the host shared the screen, muted the student, ended their video, and invited them to speak");
}

const joinAs = ({ demo, classId }: Setting) =>
  demo.call<{ url: string; room: string; token: string }>("mira", "live-classes.joinMedia", { classId });

/** LiveKit's signaling socket, as a program with this token would open it. Null if it's refused. */
async function signal(url: string, token: string): Promise<WebSocket | null> {
  const socket = new WebSocket(`${url}/rtc?protocol=15&auto_subscribe=1&access_token=${token}`);
  return once(socket, "message").then(
    () => socket,
    () => null,
  );
}

async function forgeTokens(setting: Setting, port: number): Promise<void> {
  const { url, room, token } = await joinAs(setting);
  const [header, claims = "", signature] = token.split(".");
  const encoded = (value: object) => Buffer.from(JSON.stringify(value)).toString("base64url");
  const stolen = encoded({ ...JSON.parse(Buffer.from(claims, "base64url").toString()), sub: "someone-else" });
  const guess = createLiveKit(`ws://lyceum:a-guessed-secret-0123456789012345678@127.0.0.1:${port}`);
  for (const forged of [
    `${header}.${stolen}.${signature}`,
    `${encoded({ alg: "none", typ: "JWT" })}.${stolen}.`,
    await guess.token({ room, id: "someone-else", name: "", sources: ["camera"] }),
  ])
    assert.equal(await signal(url, forged), null, "a forged token was accepted");
  setting.print("three forged tokens were refused");
}

async function removeStudent(setting: Setting): Promise<void> {
  const { host, student, demo, classId, print } = setting;
  await choose(host, say("live-classes.peopleCount", { count: 2 }));
  await button(host, "actionsFor", { name: studentName }).click();
  await host.getByRole("menuitem", { name: say("live-classes.remove") }).click();
  // The page would leave automatically. This socket stays until LiveKit ends it.
  const { url, room, token } = await joinAs(setting);
  const stubborn = await signal(url, token);
  assert(stubborn !== null, "a real token is accepted");
  const closed = once(stubborn, "close");
  await button(host, "live-classes.remove").click();
  const removedAt = performance.now();
  await closed;
  print(
    `LiveKit ended the removed student's connection after ${Math.round(performance.now() - removedAt)} ms`,
  );
  await student.getByText("The host has removed you").waitFor();
  await assert.rejects(joinAs(setting), { code: "not_in_class" });

  const again = await signal(url, token);
  const returnedAt = performance.now();
  if (again !== null) await once(again, "close");
  const seconds = ((performance.now() - returnedAt) / 1_000).toFixed(1);
  const moved = await demo.call<{ room: string }>("ines", "live-classes.joinMedia", { classId });
  assert(again === null || moved.room !== room, "the class has moved");
  print(
    again === null
      ? "the old token was refused"
      : `the old token worked for ${seconds} s, then the class moved to a new room`,
  );
  await button(host, "live-classes.camera.stop").waitFor();
  await plays(host, say("live-classes.videoOf", { name: hostName }));
}
