/** Links that start a round. */
import { Link } from "@tanstack/react-router";
import type { ReactNode } from "react";
import { useMe } from "../../app/frame/me.ts";
import { useRead } from "../../client/data.ts";
import type { Look } from "../../ui/button.tsx";
import { text } from "../../ui/text.ts";
import { isOpen, useCourse } from "../course/course-context.ts";
import "./messages.ts";

export interface StartAddress {
  readonly kind?: "placement" | "test_out";
  readonly skill?: string;
}

interface RoundLinkProps {
  readonly courseId: string;
  readonly wish?: StartAddress;
  readonly look?: Look;
  readonly label?: string;
  /** Replaces the history entry. Set it at the end of a round, so that Back leaves practice. */
  readonly replace?: boolean;
  readonly children: ReactNode;
}

export function RoundLink({
  courseId,
  wish = {},
  look = "plain",
  label,
  replace = false,
  children,
}: RoundLinkProps) {
  return (
    <Link
      to="/courses/$courseId/practice/start"
      params={{ courseId }}
      search={wish}
      replace={replace}
      className="button"
      data-look={look}
      aria-label={label}
    >
      {children}
    </Link>
  );
}

/** Practice and Test out, on a student's own pages. Nothing for a skill without practice questions. */
export function SkillButtons({ skillId: skill }: { readonly skillId: string }) {
  const course = useCourse();
  const { courseId } = course;
  const enabled = useMe().view === null && isOpen(course);
  const { data } = useRead("practice.getOverview", { courseId }, { enabled });
  const found = data?.skills.find(({ skillId }) => skillId === skill);
  if (!enabled || found === undefined) return null;
  const { title, canTestOut } = found;
  return (
    <div className="practice-buttons">
      {canTestOut && (
        <RoundLink
          courseId={courseId}
          wish={{ skill, kind: "test_out" }}
          look="quiet"
          label={text("practice.testOutOf", { title })}
        >
          {text("practice.testOut")}
        </RoundLink>
      )}
      <RoundLink courseId={courseId} wish={{ skill }} label={text("practice.skillOf", { title })}>
        {text("practice.skill")}
      </RoundLink>
    </div>
  );
}
