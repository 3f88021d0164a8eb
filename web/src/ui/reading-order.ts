const opposites: Readonly<Record<string, string>> = { ArrowLeft: "ArrowRight", ArrowRight: "ArrowLeft" };

/** A key as if the page ran from left to right, so that `ArrowRight` always means "next". */
export function keyInReadingOrder(key: string): string {
  return document.documentElement.dir === "rtl" ? (opposites[key] ?? key) : key;
}
