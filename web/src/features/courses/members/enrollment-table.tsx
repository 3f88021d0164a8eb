/** The people of a course. */

import { useState } from "react";
import type { Course, Enrollment } from "../../../client/contract.ts";
import { useSections } from "../../../shared/course/section-filter.tsx";
import { StudentName } from "../../../shared/people/student-name.tsx";
import { Button } from "../../../ui/button.tsx";
import { Avatar, Badge, DateTime } from "../../../ui/elements.tsx";
import { Checkbox } from "../../../ui/forms/choices.tsx";
import { Menu, type MenuAction } from "../../../ui/menu.tsx";
import { type Column, Table } from "../../../ui/table.tsx";
import { text } from "../../../ui/text.ts";
import { ChangeSectionsDialog } from "../sections/set-sections-of-people.tsx";
import { RoleBadge } from "./role-badge.tsx";

interface EnrollmentTableProps {
  readonly course: Course;
  readonly enrollments: readonly Enrollment[];
  readonly onView: (enrollment: Enrollment) => void;
  readonly onRole: (enrollment: Enrollment) => void;
  readonly onReset: (enrollment: Enrollment) => void;
  readonly onEnd: (enrollment: Enrollment) => void;
  readonly onRestore: (enrollment: Enrollment) => void;
}

export function EnrollmentTable({
  course,
  enrollments,
  onView,
  onRole,
  onReset,
  onEnd,
  onRestore,
}: EnrollmentTableProps) {
  const sections = useSections(course.courseId);
  const [chosenIds, setChosenIds] = useState<readonly string[]>([]);
  const [moved, setMoved] = useState<readonly Enrollment[] | null>(null);
  // People that a filter has hidden are never moved.
  const chosen = enrollments.filter(({ personId }) => chosenIds.includes(personId));
  const mayMove =
    course.mayManage && sections.length > 0 && enrollments.every(({ endedAt }) => endedAt === null);
  const columns: Column<Enrollment>[] = [
    {
      title: text("name"),
      isLead: true,
      cell: ({ personId, name, sortName, email, role, endedAt }) => (
        <span className="person">
          {mayMove && (
            <input
              type="checkbox"
              aria-label={name}
              checked={chosenIds.includes(personId)}
              onChange={({ currentTarget }) =>
                setChosenIds(
                  currentTarget.checked
                    ? [...chosenIds, personId]
                    : chosenIds.filter((id) => id !== personId),
                )
              }
            />
          )}
          <Avatar name={name} />
          <span className="person-lines">
            {course.mayTeach && role === "student" && endedAt === null ? (
              <StudentName personId={personId} name={name} />
            ) : (
              <span className="item-title">{name}</span>
            )}
            {sortName !== name && <span className="faint">{sortName}</span>}
            <span className="faint">{email}</span>
          </span>
        </span>
      ),
    },
    {
      title: text("role"),
      cell: ({ role, active, hasJoined, endedAt, isLimited }) => (
        <span className="row">
          <RoleBadge role={role} />
          {isLimited && <Badge>{text("sections.limited")}</Badge>}
          {endedAt !== null && <Badge tone="warm">{text("people.state.ended")}</Badge>}
          {!active && <Badge tone="danger">{text("people.state.off")}</Badge>}
          {active && !hasJoined && <Badge tone="warm">{text("people.notJoined")}</Badge>}
        </span>
      ),
    },
    {
      title: text("people.origin"),
      cell: ({ origin, originLabel }) => (
        <>
          {text(`people.origin.${origin}`)}
          {originLabel !== null && <span className="faint"> · {originLabel}</span>}
        </>
      ),
    },
    { title: text("people.since"), cell: ({ since }) => <DateTime at={since} dateOnly /> },
  ];
  if (sections.length > 0)
    columns.splice(2, 0, {
      title: text("sections.title"),
      cell: ({ sectionIds }) =>
        sections.flatMap(({ sectionId, name }) => (sectionIds.includes(sectionId) ? name : [])).join(" · ") ||
        null,
    });
  if (course.mayManage)
    columns.push({
      title: text("actions"),
      align: "end",
      cell: (enrollment) => {
        const actions: MenuAction[] =
          enrollment.endedAt === null
            ? [
                ...(course.myRole === "instructor" && enrollment.role === "student"
                  ? [
                      {
                        id: "view",
                        label: text("viewAs.menu", { name: enrollment.name }),
                        run: () => onView(enrollment),
                      },
                    ]
                  : []),
                ...(mayMove || enrollment.isLimited
                  ? [{ id: "sections", label: text("sections.change"), run: () => setMoved([enrollment]) }]
                  : []),
                // Instructors can only reset the passwords of accounts without an email address. The server checks the other conditions.
                ...(course.myRole === "instructor" &&
                enrollment.role === "student" &&
                !enrollment.email.includes("@")
                  ? [{ id: "reset", label: text("studentReset.menu"), run: () => onReset(enrollment) }]
                  : []),
                { id: "role", label: text("people.changeRole"), run: () => onRole(enrollment) },
                {
                  id: "end",
                  label: text("people.end"),
                  isDangerous: true,
                  run: () => onEnd(enrollment),
                },
              ]
            : [{ id: "restore", label: text("people.restore"), run: () => onRestore(enrollment) }];
        return <Menu label={text("actionsFor", { name: enrollment.name })} actions={actions} />;
      },
    });
  return (
    <>
      {mayMove && (
        <div className="row">
          <Checkbox
            isKept={false}
            isSelected={chosen.length === enrollments.length}
            onChange={(isOn) => setChosenIds(isOn ? enrollments.map(({ personId }) => personId) : [])}
          >
            {text("sections.selectAll")}
          </Checkbox>
          <Button isDisabled={chosen.length === 0} onPress={() => setMoved(chosen)}>
            {text("sections.change")}
          </Button>
        </div>
      )}
      <Table
        caption={text("people.listTitle")}
        columns={columns}
        rows={enrollments}
        keyOf={({ enrollmentId }) => enrollmentId}
      />
      {moved !== null && (
        <ChangeSectionsDialog
          courseId={course.courseId}
          people={moved}
          onSaved={() => setChosenIds([])}
          onClose={() => setMoved(null)}
        />
      )}
    </>
  );
}
