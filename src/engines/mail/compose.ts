/** What all our mails have in common. */
import type { Mail } from "./port.ts";

/** The mail in nodemailer's format. It must not name a file or an address to fetch. */
export async function composed(mail: Mail, from: string) {
  const { encodeWord } = await import("nodemailer/lib/mime-funcs");
  // nodemailer passes on what looks like an encoded word (RFC 2047), which mail programs would show as other text.
  const literal = (text: string) => (text.includes("=?") ? encodeWord(text, "B", 52) : text);
  return {
    // As an object, each is always one address, even if its name has commas, brackets or quotation marks.
    from: senderOf(from),
    to: { name: (mail.toName ?? "").replaceAll("=?", "= ?"), address: mail.to },
    subject: literal(mail.subject),
    text: mail.text,
    ...(mail.html === undefined ? {} : { html: mail.html }),
    messageId: `<${mail.messageId}>`,
    // RFC 3834: no out-of-office reply answers this.
    headers: { "Auto-Submitted": "auto-generated", ...mail.headers },
    disableFileAccess: true,
    disableUrlAccess: true,
  };
}

/** The parts of a sender like `Lyceum <lyceum@school.example>`. Its name is optional, and may be in quotation marks. */
export function senderOf(from: string): { readonly name: string; readonly address: string } {
  const [, name = "", address = from] = /^([^<>@\p{Cc}]+) <([^<>]+)>$/u.exec(from) ?? [];
  const unquoted = /^"(.*)"$/.exec(name)?.[1]?.replaceAll(/\\(.)/g, "$1");
  return { name: unquoted ?? name, address };
}

/** The domain of an address like `Lyceum <lyceum@school.example>`. */
export function domainOf(from: string): string {
  return /@([^\s@<>]+)>?\s*$/.exec(from)?.[1] ?? "localhost";
}
