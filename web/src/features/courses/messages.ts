import { addMessages } from "../../ui/text.ts";
import announcements from "./en/announcements.json";
import courseLife from "./en/course-life.json";
import coursePeople from "./en/course-people.json";
import courses from "./en/courses.json";

addMessages(announcements);
addMessages(courses);
addMessages(courseLife);
addMessages(coursePeople);

declare module "../../ui/text.ts" {
  interface Catalogs {
    announcements: typeof announcements;
    courses: typeof courses;
    courseLife: typeof courseLife;
    coursePeople: typeof coursePeople;
  }
}
