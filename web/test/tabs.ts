/**
 * The tests of a process share one browser and its tabs. The app starts twice as fast in a tab that has run it before,
 * because its code is already compiled there.
 */
import type { Browser, BrowserContext, Page } from "playwright-core";
import { launchBrowser } from "./browser.ts";

export interface Look {
  readonly width?: number;
  readonly height?: number;
  readonly scheme?: "light" | "dark";
  /** Only for a new profile. */
  readonly hasServiceWorker?: boolean;
}

/** The tabs of one school. Each has its own profile, so its own cookies and storage. */
export interface Tabs {
  readonly browser: Browser;
  /** A new profile, for changes that can't be undone, such as a fake clock or a script that runs on every page. */
  newProfile(look: Look): Promise<BrowserContext>;
  /** A blank tab, signed out, that may have been used before. */
  take(look: Look): Promise<Page>;
  /** Empties all tabs that were taken, so that they can be taken again. */
  giveBack(): Promise<void>;
  close(): Promise<void>;
}

/** The next file of tests usually has its school open sooner than this. */
const idleMsMax = 3_000;

let launched: Promise<Browser> | null = null;
let users = 0;
let closing: NodeJS.Timeout | undefined;
/** Tabs that no one uses, by the address of their school. */
const spare = new Map<string, Page[]>();

/** Keeps the shared browser open until the result is closed. */
export async function openTabs(url: string): Promise<Tabs> {
  clearTimeout(closing);
  launched ??= launchBrowser();
  const browser = await launched;
  users++;
  const free = spare.get(url) ?? [];
  spare.set(url, free);
  const taken: Page[] = [];
  const profiles: BrowserContext[] = [];

  const createProfile = (look: Look) =>
    browser.newContext({
      viewport: viewportOf(look),
      colorScheme: look.scheme ?? "light",
      reducedMotion: "reduce",
      timezoneId: "Europe/Berlin",
      locale: "en-GB",
      baseURL: url,
      // With one, the app answers from the device and queues work, and `route` misses requests.
      serviceWorkers: look.hasServiceWorker ? "allow" : "block",
    });

  async function giveBack(): Promise<void> {
    const open = taken.splice(0).filter((page) => !page.isClosed());
    await Promise.all(open.map(empty));
    free.push(...open);
  }

  return {
    browser,
    async newProfile(look) {
      const profile = await createProfile(look);
      profiles.push(profile);
      return profile;
    },
    async take(look) {
      const page = free.pop() ?? (await (await createProfile(look)).newPage());
      taken.push(page);
      await setLook(page, look);
      return page;
    },
    giveBack,
    async close() {
      try {
        await Promise.all([giveBack(), ...profiles.map((profile) => profile.close())]);
      } finally {
        if (--users === 0) closing = setTimeout(closeBrowser, idleMsMax, browser);
      }
    },
  };
}

/** Changes the size and the colors of a tab. */
export async function setLook(page: Page, look: Look): Promise<void> {
  await page.setViewportSize(viewportOf(look));
  await page.emulateMedia({ colorScheme: look.scheme ?? "light" });
}

const viewportOf = ({ width = 1280, height = 860 }: Look) => ({ width, height });

async function empty(page: Page): Promise<void> {
  const profile = page.context();
  await Promise.all(profile.pages().map((other) => other !== page && other.close()));
  await page.removeAllListeners(undefined, { behavior: "ignoreErrors" });
  await page.unrouteAll({ behavior: "ignoreErrors" });
  // The app would save its drafts again when it's left. This file has the same storage, and the same security headers
  // as a page. With other headers, Chromium would start a new process for the tab.
  await page.goto("/mark.svg");
  await page.evaluate("localStorage.clear(); sessionStorage.clear()");
  await profile.clearCookies();
}

function closeBrowser(browser: Browser): void {
  launched = null;
  spare.clear();
  void browser.close();
}
