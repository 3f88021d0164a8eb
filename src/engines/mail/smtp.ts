/** Mail over SMTP (RFC 5321), through nodemailer. */
import { composed, domainOf } from "./compose.ts";
import { type Mailer, MailRefused } from "./port.ts";

export interface SmtpOptions {
  /** `smtp://user:password@host:587` or `smtps://host:465`. */
  readonly url: string;
  /** `Lindenhof School <lyceum@school.example>`. */
  readonly from: string;
}

const connectMsMax = 10_000;
const quietMsMax = 30_000;
const connectionsMax = 2;

/** Keeps a connection or two open for later mails. */
export function createSmtpMailer({ url, from }: SmtpOptions): Mailer {
  const { protocol, hostname, port, username, password } = new URL(url);
  const host = hostname.replace(/^\[|\]$/g, "");
  const isImplicitTls = protocol === "smtps:";
  const hasLogin = username !== "";
  const transport = import("nodemailer").then(({ createTransport }) =>
    createTransport({
      pool: true,
      maxConnections: connectionsMax,
      host,
      port: port === "" ? (isImplicitTls ? 465 : 587) : Number(port),
      secure: isImplicitTls,
      // A password is only sent encrypted. Without one, TLS is used if the server offers it.
      requireTLS: !isImplicitTls && hasLogin && !isThisMachine(host),
      ...(hasLogin
        ? { auth: { user: decodeURIComponent(username), pass: decodeURIComponent(password) } }
        : {}),
      connectionTimeout: connectMsMax,
      greetingTimeout: connectMsMax,
      socketTimeout: quietMsMax,
    }),
  );
  return {
    kind: "smtp",
    domain: domainOf(from),
    async send(mail) {
      // Accounts without an email address have one in this reserved domain (RFC 2606).
      if (mail.to.endsWith(".invalid")) return;
      try {
        await (await transport).sendMail(await composed(mail, from));
      } catch (error) {
        throw isFinal(error) ? new MailRefused(reasonOf(error), { cause: error }) : error;
      }
    },
    // Sent mails are not kept here.
    forget: async () => 0,
    async close() {
      (await transport).close();
    },
  };
}

function isThisMachine(host: string): boolean {
  return host === "localhost" || host === "::1" || /^127\./.test(host);
}

/**
 * Whether the refusal is final: a code of 500 or more about this mail. A refused login is not final. An admin can fix
 * it, and then the waiting mails are sent.
 */
function isFinal(error: unknown): error is Error {
  if (!(error instanceof Error)) return false;
  const { code, responseCode } = error as Error & { code?: unknown; responseCode?: unknown };
  if (code === "EENVELOPE" && responseCode === undefined) return true;
  return code !== "EAUTH" && typeof responseCode === "number" && responseCode >= 500;
}

/** The server's own words, which help an admin most. */
function reasonOf(error: Error): string {
  const { response } = error as Error & { response?: unknown };
  return typeof response === "string" ? response : error.message;
}
