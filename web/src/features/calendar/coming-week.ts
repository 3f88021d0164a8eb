/** Today and the next 6 days in the reader's time zone. It uses no library, because the head start needs it. */
export function comingWeek(): { from: number; to: number } {
  const now = new Date();
  const midnightIn = (days: number) =>
    new Date(now.getFullYear(), now.getMonth(), now.getDate() + days).getTime();
  return { from: midnightIn(0), to: midnightIn(7) };
}
