/** The security headers of every response. They come from Helmet and are created only once, when the transport opens. */
import { hash } from "node:crypto";
import helmet, { type FastifyHelmetOptions } from "@fastify/helmet";
import Fastify from "fastify";

export type Headers = Readonly<Record<string, string>>;

/** Headers that are useful for responses other than pages. */
const dataHeaders: readonly string[] = [
  "content-security-policy",
  "cross-origin-resource-policy",
  "referrer-policy",
  "strict-transport-security",
  "x-content-type-options",
];

export interface SecurityHeaders {
  /** For pages: only allows the school's own scripts, styles and workers. */
  readonly page: Headers;
  /** For everything else: nothing can be run or framed. */
  readonly data: Headers;
}

export async function securityHeaders(options: {
  /** Whether people use HTTPS, directly or through a proxy. */
  readonly tls: boolean;
  /** The only scripts that may run from inside the HTML. */
  readonly inlineScripts: readonly string[];
  /** The bucket or CDN that recordings are played from, if any. */
  readonly mediaOrigin: string | null;
  /** The server for live audio and video, if any: `wss://video.school.example`. */
  readonly mediaServerUrl: string | null;
  /** The host that serves SCORM packages. */
  readonly contentFrameSource: string;
}): Promise<SecurityHeaders> {
  const shared: FastifyHelmetOptions = {
    // Without HTTPS, this header would lock people out of the school.
    strictTransportSecurity: options.tls ? { maxAge: 31_536_000, includeSubDomains: false } : false,
    referrerPolicy: { policy: "same-origin" },
    // Many SCORM packages run in a window that they open. Other sites still get no handle on ours.
    crossOriginOpenerPolicy: { policy: "same-origin-allow-popups" },
    crossOriginResourcePolicy: { policy: "same-origin" },
    xFrameOptions: { action: "deny" },
  };
  const upgrade = options.tls ? [] : null;
  const none = "'none'";
  const self = "'self'";
  // The media server's client library also uses HTTP, to ask why a WebSocket was refused, so both addresses are allowed.
  const mediaServer =
    options.mediaServerUrl === null
      ? []
      : [options.mediaServerUrl, options.mediaServerUrl.replace(/^ws/, "http")];
  const page = await headersOf({
    ...shared,
    contentSecurityPolicy: {
      useDefaults: false,
      directives: {
        defaultSrc: [none],
        baseUri: [none],
        connectSrc: [self, ...mediaServer],
        fontSrc: [self, "data:"],
        formAction: [self],
        frameAncestors: [none],
        frameSrc: [self, options.contentFrameSource],
        imgSrc: [self, "data:", "blob:"],
        manifestSrc: [self],
        mediaSrc: [self, "blob:", ...(options.mediaOrigin === null ? [] : [options.mediaOrigin])],
        objectSrc: [none],
        // pdf.js decodes some images with its own WebAssembly. This allows that, but not `eval`.
        scriptSrc: [
          self,
          "'wasm-unsafe-eval'",
          ...options.inlineScripts.map((code) => `'sha256-${hash("sha256", code, "base64")}'`),
        ],
        styleSrc: [self],
        workerSrc: [self],
        upgradeInsecureRequests: upgrade,
      },
    },
  });
  const forData = await headersOf({
    ...shared,
    contentSecurityPolicy: {
      useDefaults: false,
      directives: { defaultSrc: [none], frameAncestors: [none], baseUri: [none], formAction: [none] },
    },
  });
  const data = Object.fromEntries(Object.entries(forData).filter(([name]) => dataHeaders.includes(name)));
  return { page, data };
}

async function headersOf(options: FastifyHelmetOptions): Promise<Headers> {
  const app = Fastify();
  await app.register(helmet, options);
  app.get("/", async () => "");
  const bare = Fastify();
  bare.get("/", async () => "");
  const [dressed, plain] = await Promise.all([app.inject("/"), bare.inject("/")]);
  await Promise.all([app.close(), bare.close()]);
  const ours = Object.entries(dressed.headers).filter(([name]) => !(name in plain.headers));
  return Object.fromEntries(ours.map(([name, value]) => [name, String(value)]));
}

/** The headers of a page that the school's own pages may show in a frame. */
export function framedBySelf(headers: Headers): Headers {
  const name = "content-security-policy";
  const policy = (headers[name] ?? "").replace("frame-ancestors 'none'", "frame-ancestors 'self'");
  return { ...headers, [name]: policy, "x-frame-options": "SAMEORIGIN" };
}
