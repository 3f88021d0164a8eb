/** Turns a user agent into a name, such as "Firefox on Linux". */

const browsers = [
  ["Edge", /\bEdgA?\/|\bEdgiOS\//],
  ["Opera", /\bOPR\//],
  ["Samsung Internet", /\bSamsungBrowser\//],
  ["Firefox", /\bFirefox\/|\bFxiOS\//],
  ["Chrome", /\b(?:Headless)?Chrom(?:e|ium)\/|\bCriOS\//],
  ["Safari", /\bSafari\//],
] as const;

const systems = [
  ["Android", /\bAndroid\b/],
  ["iPhone", /\biPhone\b/],
  ["iPad", /\biPad\b/],
  ["Windows", /\bWindows\b/],
  ["macOS", /\bMac OS X\b|\bMacintosh\b/],
  ["ChromeOS", /\bCrOS\b/],
  ["Linux", /\bLinux\b/],
] as const;

export interface DeviceName {
  readonly browser: string;
  readonly system: string | null;
}

/** Returns null for unknown clients, whose own name says more. */
export function deviceName(agent: string): DeviceName | null {
  // Every browser claims to be an older one too, so check the most specific names first.
  const browser = browsers.find(([, sign]) => sign.test(agent));
  if (browser === undefined || !agent.startsWith("Mozilla/")) return null;
  return { browser: browser[0], system: systems.find(([, sign]) => sign.test(agent))?.[0] ?? null };
}
