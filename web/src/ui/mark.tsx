import { useLayoutEffect } from "react";
import type { School } from "../client/contract.ts";
import { accentColors } from "./school-colors.ts";

/** The school's logo. It also gives the page the school's color. */
export function SchoolMark({ school }: { readonly school: Pick<School, "color" | "logo"> | null }) {
  const color = school?.color;
  useLayoutEffect(() => {
    if (!color) return;
    const { style } = document.documentElement;
    const tokens = Object.entries(accentColors(color));
    for (const [name, [light, dark]] of tokens) style.setProperty(name, `light-dark(${light}, ${dark})`);
    return () => {
      for (const [name] of tokens) style.removeProperty(name);
    };
  }, [color]);
  return school?.logo ? <img className="school-logo" src={school.logo} alt="" /> : <Mark />;
}

/** Lyceum's logo: one arch inside another, after the covered walk where the first lyceum was taught. */
function Mark() {
  return (
    <svg viewBox="0 0 32 32" aria-hidden="true" focusable="false">
      <rect width="32" height="32" rx="7" fill="#17594a" />
      <g fill="none" strokeWidth="2.6">
        <path d="M7 25V15a9 9 0 0 1 18 0v10M5 25.200h22" stroke="#f4f1e8" />
        <path d="M12.200 25v-9.600a3.800 3.800 0 0 1 7.600 0V25" stroke="#e3b866" />
      </g>
    </svg>
  );
}
