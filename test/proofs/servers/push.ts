/**
 * A push notification, from the button in the settings to the service worker. Browsers only subscribe at their maker's
 * push service, so this proof plays that part: it decrypts what the school sends, and hands it to the browser. Needs a
 * full Chromium, because the one for the tests can't show notifications.
 */
import assert from "node:assert/strict";
import { setTimeout as sleep } from "node:timers/promises";
import type { Page } from "playwright-core";
import { findPrograms } from "#app/fleet/local/programs.ts";
import { withoutModel } from "#app/testing/environment.ts";
import { startPushService } from "#engines/web-push/testing.ts";
import type { PushMessage } from "#shared/push-message.ts";
import { say } from "../../../web/test/app-text.ts";
import { openDemo } from "../../../web/test/demo.ts";
import type { ProofOptions } from "../run.ts";

export const hasSample = false;

export async function prove({ print }: ProofOptions): Promise<void> {
  process.env.LYCEUM_TEST_BROWSER ??= findPrograms(["chromium"]).chromium;
  await using cleanUp = new AsyncDisposableStack();
  const service = cleanUp.use(await startPushService());
  const demo = await openDemo({ ...withoutModel, LYCEUM_OUTBOUND_NETWORKS: "127.0.0.1" });
  cleanUp.defer(() => demo.close());
  await demo.call("mira", "notifications.updateNotificationPreferences", {
    version: 1,
    quietFrom: null,
    quietTo: null,
  });

  const profile = await demo.profileOf("mira", { hasServiceWorker: true });
  await profile.grantPermissions(["notifications"]);
  const { endpoint, ...keys } = service.subscription;
  await profile.addInitScript(`{
    const subscription = { endpoint: "${endpoint}", toJSON: () => (${JSON.stringify({ keys })}), unsubscribe() {} };
    PushManager.prototype.subscribe = PushManager.prototype.getSubscription = async () => subscription;
  }`);
  const page = await profile.newPage();
  const devTools = await profile.newCDPSession(page);
  const registered = Promise.withResolvers<string>();
  devTools.on("ServiceWorker.workerRegistrationUpdated", ({ registrations: [first] }) => {
    if (first !== undefined) registered.resolve(first.registrationId);
  });
  await devTools.send("ServiceWorker.enable");
  await page.goto("/notifications/preferences");
  await page.getByRole("button", { name: say("push.turnOn") }).click();
  await page.getByText(say("push.on")).waitFor();

  const pushed = new Promise<PushMessage>((resolve) => {
    service.onMessage = resolve;
  });
  await demo.call("ines", "courses.postAnnouncement", {
    courseId: demo.courseId,
    title: "Clear skies tonight",
  });
  const message = await pushed;
  print(`decrypted by @apeleghq/rfc8188: ${JSON.stringify(message)}`);
  const delivery = {
    origin: demo.url,
    registrationId: await registered.promise,
    data: JSON.stringify(message),
  };
  await devTools.send("ServiceWorker.deliverPushMessage", delivery);
  const shown = await notificationsWhen(page, (titles) => titles.length > 0);
  assert.match(shown.join(), /Clear skies tonight/);
  print(`shown by the service worker in Chromium ${profile.browser()?.version()}: ${shown}`);

  await page.goto(message.path);
  await notificationsWhen(page, (titles) => titles.length === 0);
  print("closed after its page was opened");
}

/** The titles of the notifications that the browser shows, once they are as expected. */
async function notificationsWhen(page: Page, isExpected: (titles: string[]) => boolean): Promise<string[]> {
  for (let attempt = 0; attempt < 150; attempt++) {
    const titles = await page.evaluate<string[]>(
      "navigator.serviceWorker.ready.then((own) => own.getNotifications()).then((all) => all.map((each) => each.title))",
    );
    if (isExpected(titles)) return titles;
    await sleep(200);
  }
  throw new Error("The browser's notifications didn't change as expected.");
}
