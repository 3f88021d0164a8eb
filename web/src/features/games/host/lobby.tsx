/** The lobby on the projector: how to join, and who has. */
import { useState } from "react";
import { QrCode } from "../../../ui/qr-code.tsx";
import { text } from "../../../ui/text.ts";
import type { HostView } from "../game-types.ts";
import { joinPath, spacedCode } from "../paths.ts";
import { TeamMark } from "../play/standings.tsx";

export const joinAddress = `${location.host}/play`;

const namesShownMax = 40;

export function Lobby({
  code,
  host: { playerCount, newest, isLocked },
}: {
  readonly code: string;
  readonly host: HostView;
}) {
  const [isCopied, setCopied] = useState(false);
  const link = location.origin + joinPath(code);
  const shown = newest.slice(0, namesShownMax);
  return (
    <>
      <div className="invitation" data-locked={isLocked}>
        <div>
          <p>
            {text("host.joinAt")} <b dir="ltr">{joinAddress}</b> {text("host.withCode")}
          </p>
          <p className="invitation-code" dir="ltr">
            {spacedCode(code)}
          </p>
          <p className="invitation-more">
            {isLocked && <b>{text("host.locked")}</b>}
            {/* There is no clipboard without HTTPS. */}
            {!isLocked && "clipboard" in navigator && (
              <button
                type="button"
                onClick={() => void navigator.clipboard.writeText(link).then(() => setCopied(true))}
              >
                {text(isCopied ? "host.copied" : "host.copyLink")}
              </button>
            )}
            {!isLocked && (
              <a href={link} target="_blank" rel="noreferrer">
                {text("host.playAlong")}
              </a>
            )}
          </p>
        </div>
        <QrCode className="invitation-qr" text={link} label={text("host.qr")} />
      </div>
      <h2 aria-live="polite">
        {playerCount === 0 ? text("host.waiting") : text("host.players", { count: playerCount })}
      </h2>
      <ul className="crowd" data-many={shown.length > 20}>
        {shown.map(({ name, team }) => (
          <li key={name} dir="auto">
            {team !== null && <TeamMark team={team} />}
            {name}
          </li>
        ))}
        {playerCount > shown.length && <li>{text("host.more", { count: playerCount - shown.length })}</li>}
      </ul>
    </>
  );
}
