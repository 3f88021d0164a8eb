/** The settings for a node's folder, how people reach the node, and which networks it may call. */

import { isIP } from "node:net";
import { resolve } from "node:path";
import { isNetwork } from "#base/net/network.ts";
import { nonEmpty, port, setting, webOrigin } from "./setting.ts";

export const servingSettings = {
  data: setting({
    name: "data",
    summary: "The folder with all the school's data.",
    takes: "a path",
    fallback: "./data",
    parse: nonEmpty,
  }),
  host: setting({
    name: "host",
    summary: "The address to listen on. Other machines can only connect with TLS or a trusted proxy.",
    takes: "an IP address or localhost",
    fallback: "127.0.0.1",
    parse: (text) => (isIP(text) !== 0 || text === "localhost" ? text : null),
  }),
  httpPort: setting({
    name: "http-port",
    summary: "The port of the web app and the HTTP API. 0 picks a free one.",
    takes: "a whole number from 0 to 65535",
    fallback: 8080,
    parse: port,
  }),
  grpcPort: setting({
    name: "grpc-port",
    summary: "The port of the gRPC API. 0 picks a free one.",
    takes: "a whole number from 0 to 65535",
    fallback: 50051,
    parse: port,
  }),
  publicUrl: setting<string | null>({
    name: "public-url",
    summary:
      "The address that people use to open the school, if it's different from the one Lyceum listens on. It needs https://, except on localhost.",
    takes: "an address that starts with http:// or https:// and has no path",
    fallback: null,
    parse: webOrigin,
  }),
  contentUrl: setting<string | null>({
    name: "content-url",
    summary:
      "A second address of the school, which only serves SCORM packages. They run their own code, so use another domain: on a subdomain, a package can lock students out with cookies. On localhost, no setting is needed.",
    takes: "an address that starts with http:// or https:// and has no path",
    fallback: null,
    parse: webOrigin,
  }),
  tlsCert: setting<string | null>({
    name: "tls-cert",
    summary: "The TLS certificate, with its chain.",
    takes: "the path of a PEM file",
    fallback: null,
    parse: nonEmpty,
  }),
  tlsKey: setting<string | null>({
    name: "tls-key",
    summary: "The private key of the certificate.",
    takes: "the path of a PEM file",
    fallback: null,
    parse: nonEmpty,
  }),
  trustedProxies: setting<readonly string[]>({
    name: "trusted-proxies",
    summary: "The proxies in front of the school that handle TLS. Lyceum trusts their X-Forwarded headers.",
    takes: "IP addresses or networks such as 10.0.0.0/8, separated by commas",
    fallback: [],
    parse: networks,
  }),
  outboundNetworks: setting<readonly string[]>({
    name: "outbound-networks",
    summary:
      "The private networks in which Lyceum may call webhooks, LTI tools and identity providers, also without TLS. By default it only calls the public internet, over HTTPS.",
    takes: "IP addresses or networks such as 10.20.0.0/16, separated by commas",
    fallback: [],
    parse: networks,
  }),
  websiteNetworks: setting<readonly string[]>({
    name: "website-networks",
    summary:
      "The private networks from which instructors may add websites. They can read every page there that needs no sign-in. By default, only the public internet.",
    takes: "IP addresses or networks such as 10.30.0.0/24, separated by commas",
    fallback: [],
    parse: networks,
  }),
  privateNetworks: setting<readonly string[]>({
    name: "private-networks",
    summary:
      "Networks that count as private although their addresses are public, such as a campus network. Lyceum only calls the addresses there that are in outbound-networks or website-networks.",
    takes: "IP addresses or networks such as 198.51.100.0/24, separated by commas",
    fallback: [],
    parse: networks,
  }),
  outboundProxy: setting<string | null>({
    name: "outbound-proxy",
    summary:
      "An HTTP proxy through which Lyceum fetches public websites and calls public webhooks, LTI tools, identity providers and push services.",
    takes: "http://host:3128, or http://user:password@host:3128",
    fallback: null,
    parse: (text) => (URL.parse(text)?.protocol === "http:" ? text : null),
    secret: true,
  }),
  webRoot: setting<string | null>({
    name: "web-root",
    summary: "The folder of a built web app. Default: the one built during installation.",
    takes: "the path of a folder",
    fallback: null,
    parse: (text) => nonEmpty(text) && resolve(text),
  }),
} as const;

export function networks(text: string): readonly string[] | null {
  const parts = text.split(",").map((part) => part.trim());
  return parts.every(isNetwork) ? parts : null;
}
