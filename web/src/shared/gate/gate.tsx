/** The layout of all pages before sign-in: the logo on one side, a form on the other. */

import { type ReactNode, useEffect, useState } from "react";
import { read } from "../../client/client.ts";
import type { School } from "../../client/contract.ts";
import { showLanguage } from "../../client/language.ts";
import { SchoolMark } from "../../ui/mark.tsx";
import { text } from "../../ui/text.ts";
import { LanguagePicker } from "./language-picker.tsx";
import "./gate.css";

export interface GateProps {
  /** The school, if the page loads it itself, and null while it does. If this prop is left out, this component loads the school. */
  readonly school?: School | null;
  readonly children: ReactNode;
}

export function Gate({ school: known, children }: GateProps) {
  const [loaded, setLoaded] = useState<School | null>(null);
  useEffect(() => {
    if (known !== undefined) return;
    read("identity.getSchool", {}).then(
      setLoaded,
      // The page works without the name.
      () => {},
    );
  }, [known]);
  const school = known ?? loaded;
  const schoolLanguage = school?.isSetUp ? school.language : undefined;
  useEffect(() => {
    if (schoolLanguage !== undefined) showLanguage({ school: schoolLanguage });
  }, [schoolLanguage]);
  return (
    <div className="gate">
      <header className="gate-art">
        <Arches />
        <span className="brand">
          <SchoolMark school={school} />
          {school?.name || "Lyceum"}
        </span>
        <p className="gate-motto">{text("signIn.motto")}</p>
      </header>
      <main className="gate-form" id="main">
        {isSecureContext ? (
          children
        ) : (
          <div className="stack">
            <h1>{text("signIn.insecure")}</h1>
            <p>{text("signIn.insecureHint")}</p>
          </div>
        )}
        <LanguagePicker />
      </main>
    </div>
  );
}

function Arches() {
  const arch = (x: number, inset: number) =>
    `M${x + inset} 200V${96 + inset}a${50 - inset} ${50 - inset} 0 0 1 ${100 - 2 * inset} 0V200`;
  return (
    <svg
      className="gate-arches"
      viewBox="0 0 480 200"
      preserveAspectRatio="xMidYMax slice"
      aria-hidden="true"
    >
      {[-60, 60, 180, 300, 420].map((x) => (
        <path key={x} d={[0, 9, 24].map((inset) => arch(x, inset)).join("")} />
      ))}
    </svg>
  );
}
