/** Links that start a round. */
import { Link } from "@tanstack/react-router";
import type { ReactNode } from "react";
import type { Look } from "../ui/button.tsx";
import { useText } from "../ui/text.ts";
import type { StartAddress } from "./routes.ts";
import "./messages.ts";

interface RoundLinkProps {
  readonly courseId: string;
  readonly wish?: StartAddress;
  readonly look?: Look;
  readonly label?: string;
  /** From the end of a round, so that Back leaves practice. */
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

interface SkillButtonsProps {
  readonly courseId: string;
  readonly skill: { readonly skillId: string; readonly title: string; readonly canTestOut: boolean };
}

/** For a skill that has practice questions. */
export function SkillButtons({ courseId, skill: { skillId: skill, title, canTestOut } }: SkillButtonsProps) {
  const text = useText();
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
