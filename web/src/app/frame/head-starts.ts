/** What these pages load while the app is still loading. */

import { comingWeek } from "../../features/calendar/coming-week.ts";
import { headStart } from "../head-start/head-start.ts";

export const headStarts = [
  headStart("/", (_params, { read, pages }) => [
    read("progress.getToday", {}),
    read("practice.getNextStep", {}),
    read("calendar.getCalendar", comingWeek()),
    pages("progress.listObservedStudents", {}),
  ]),
];
