/** The addresses of pages about websites. Without a course, they are in the school's library. */
import type { ReadOutput } from "../../../client/contract.ts";

export type Website = ReadOutput<"websites.getWebsite">;

export function websitesPath(courseId: string | null): string {
  return courseId === null ? "/library" : `/courses/${courseId}/websites`;
}

export function websitePath({ courseId, websiteId }: Pick<Website, "courseId" | "websiteId">): string {
  return `${websitesPath(courseId)}/${websiteId}`;
}
