/** The settings for running students' code. */
import { ImageName } from "#engines/sandbox/port.ts";
import { networks } from "./serving-settings.ts";
import { serverAddress, setting, sharedToken } from "./setting.ts";

const engines = ["auto", "podman", "docker", "kubernetes", "off"] as const;

type Images = Partial<Record<ImageName, string>>;

function parseImages(text: string): Images | null {
  const images: Images = {};
  for (const pair of text.split(",")) {
    const [, name, image] = /^\s*(\w+)=(\w[\w./:@-]*)\s*$/.exec(pair) ?? [];
    const known = ImageName.safeParse(name);
    if (!known.success || image === undefined) return null;
    images[known.data] = image;
  }
  return images;
}

export const runnerSettings = {
  runnerUrl: setting({
    name: "runner-url",
    summary:
      "The address of a runner on another machine, which then runs all tests of programming assignments.",
    ...serverAddress,
  }),
  runnerToken: setting({
    name: "runner-token",
    summary: "The secret that a school and its runner share.",
    ...sharedToken,
  }),
  runnerEngine: setting<(typeof engines)[number]>({
    name: "runner-engine",
    summary:
      "What runs the tests of programming assignments. With auto, it's Podman or Docker, whichever works.",
    takes: "auto, podman, docker, kubernetes or off",
    fallback: "auto",
    parse: (text) => engines.find((engine) => engine === text) ?? null,
  }),
  runnerNamespace: setting({
    name: "runner-namespace",
    summary: "With runner-engine=kubernetes, the namespace in which tests run. The Helm chart creates it.",
    takes: "the name of a namespace",
    fallback: "lyceum-runs",
    parse: (text) => (/^[a-z0-9][a-z0-9-]{0,62}$/.test(text) ? text : null),
  }),
  runnerImages: setting<Images>({
    name: "runner-images",
    summary: "Your own container images, instead of the usual ones from Docker Hub.",
    takes: "NAME=IMAGE, separated by commas. The names are python, java, c, cpp, javascript and autograder",
    fallback: {},
    parse: parseImages,
  }),
  runnerNetworks: setting<readonly string[]>({
    name: "runner-networks",
    summary:
      "The private addresses that an autograder's setup.sh may reach, such as your package mirror. By default, only the public internet.",
    takes: "IP addresses or networks such as 10.30.0.0/24, separated by commas",
    fallback: [],
    parse: networks,
  }),
} as const;
