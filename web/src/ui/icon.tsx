/** Icons on a 24 × 24 grid. They're decoration, so screen readers skip them. */
import type { appIcons } from "./app-icons.ts";

/** Those that the sign-in page needs. */
const basicIcons = {
  check: "m5 12.5 4.5 4.5L19 7.5",
  down: "m6 9.5 6 6 6-6",
  copy: "M9 9h11v11H9zM5 15H4V4h11v1",
  warn: "M12 4 2.8 20h18.4zM12 10v4.5M12 17.3h.01",
  key: "M8 15.5a4 4 0 1 0 0-8 4 4 0 0 0 0 8zM12 11.5h9v3.5M17.5 11.5v3",
};

export type IconName = keyof typeof basicIcons | keyof typeof appIcons;
const paths: Partial<Record<IconName, string>> = { ...basicIcons };

/** The app calls this before it draws. */
export function addIcons(icons: typeof appIcons): void {
  Object.assign(paths, icons);
}

/** Mirrored in right-to-left languages. */
const mirrored: readonly IconName[] = ["next", "back", "reply", "out"];

export function Icon({ name }: { readonly name: IconName }) {
  return (
    <svg
      className="icon"
      viewBox="0 0 24 24"
      aria-hidden="true"
      data-mirror={mirrored.includes(name) || undefined}
    >
      <path d={paths[name]} />
    </svg>
  );
}
