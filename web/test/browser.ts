/**
 * The browser of the tests: the one among the packages on Linux and x64, the only machines that it is built for, and
 * elsewhere the Chrome, Edge or Chromium that is installed.
 */
import type { Browser, BrowserContext, LaunchOptions } from "playwright-core";
import { packagedChromium } from "./packaged-chromium.ts";

export interface Machine {
  readonly platform: NodeJS.Platform;
  readonly arch: string;
}

interface Candidate {
  readonly name: string;
  options(): Promise<LaunchOptions>;
}

/** Names a browser's program, instead of all below. */
const chosenName = "LYCEUM_TEST_BROWSER";
/** Playwright finds these on every system. */
const channels = ["chrome", "msedge"];
/** Where Chromium is, which has no channel of its own. */
const chromiumPaths: Partial<Record<NodeJS.Platform, readonly string[]>> = {
  linux: ["/usr/bin/chromium", "/usr/bin/chromium-browser", "/snap/bin/chromium"],
  darwin: ["/Applications/Chromium.app/Contents/MacOS/Chromium"],
};

/** How every test starts its browser. */
export const commonOptions: LaunchOptions = {
  chromiumSandbox: false,
  args: [
    "--no-zygote",
    "--disable-gpu",
    "--disable-quic",
    "--disable-background-networking",
    "--disable-component-update",
    "--disable-sync",
    "--no-first-run",
    "--font-render-hinting=none",
    // A camera, microphone and screen for live classes, whose media server is on this machine.
    "--use-fake-device-for-media-stream=fps=5",
    "--use-fake-ui-for-media-stream",
    "--allow-loopback-in-peer-connection",
  ],
};

export const noBrowser =
  "No Chrome, Edge or Chromium was found. Install one, or name its program in LYCEUM_TEST_BROWSER.";

/** Starts the browser. The caller closes it. */
export async function launchBrowser(machine: Machine = process): Promise<Browser> {
  const browser = await findBrowser(machine);
  if (browser === null) throw new Error(noBrowser);
  return browser;
}

/** Starts the first choice of browsers with a profile in `folder`, where it keeps its cache as people's browsers do. */
export async function launchProfile(folder: string, baseURL: string): Promise<BrowserContext> {
  const { chromium } = await import("playwright-core");
  const options = await candidates(process, process.env[chosenName])[0]?.options();
  return chromium.launchPersistentContext(folder, {
    ...commonOptions,
    ...options,
    baseURL,
    serviceWorkers: "block",
  });
}

/** The first browser that starts here; null where none does. */
export async function findBrowser(machine: Machine = process): Promise<Browser | null> {
  for (const { name, options } of candidates(machine, process.env[chosenName])) {
    const browser = await start(await options()).catch((error: Error) => {
      // One that is there and does not start is worth a line; most are simply not there.
      if (!/not found at|doesn't exist|ENOENT/.test(error.message))
        process.stderr.write(`${name} does not start: ${error.message}\n`);
      return null;
    });
    if (browser !== null) return browser;
  }
  return null;
}

/** What to try, in this order. */
export function candidates({ platform, arch }: Machine, chosen?: string): readonly Candidate[] {
  const program = (path: string): Candidate => ({
    name: path,
    options: async () => ({ executablePath: path }),
  });
  if (chosen !== undefined) return [program(chosen)];
  if (platform === "linux" && arch === "x64")
    return [{ name: "the packaged Chromium", options: packagedChromium }];
  return [
    ...channels.map((channel) => ({ name: channel, options: async () => ({ channel }) })),
    ...(chromiumPaths[platform] ?? []).map(program),
  ];
}

async function start(options: LaunchOptions): Promise<Browser> {
  // It takes half a second to load, and every run of tests imports this file.
  const { chromium } = await import("playwright-core");
  return chromium.launch({ ...commonOptions, ...options });
}
