/** Everything that belongs to the courses slice. */

import { calendarDates } from "#contributions/calendar.ts";
import { copyChoice } from "#contributions/course-setup.ts";
import { news } from "#contributions/news.ts";
import type { Slice } from "#kernel/declare/slice.ts";
import { previewAsStudent } from "./access/preview-as-student.ts";
import { viewAsStudent } from "./access/view-as-student.ts";
import { addAnnouncementFile } from "./announcements/add-announcement-file.ts";
import { dropUnsentFiles } from "./announcements/announcement-files.ts";
import { countUnreadAnnouncements } from "./announcements/count-unread-announcements.ts";
import { getAnnouncement } from "./announcements/get-announcement.ts";
import { getAnnouncementFile } from "./announcements/get-announcement-file.ts";
import { listAnnouncementReaders } from "./announcements/list-announcement-readers.ts";
import { listAnnouncements } from "./announcements/list-announcements.ts";
import { markAnnouncementsRead } from "./announcements/mark-announcements-read.ts";
import { postAnnouncement } from "./announcements/post-announcement.ts";
import { postScheduled } from "./announcements/post-scheduled.ts";
import { removeAnnouncement } from "./announcements/remove-announcement.ts";
import { announcedMessages } from "./announcements/seen-announcements.ts";
import { updateAnnouncement } from "./announcements/update-announcement.ts";
import { getAssignTo } from "./assign/get-assign-to.ts";
import { copyCourse } from "./copies/copy-course.ts";
import { getCourseCopy } from "./copies/get-course-copy.ts";
import { makeCopy } from "./copies/make-copy.ts";
import { previewCourseCopy } from "./copies/preview-course-copy.ts";
import { archiveCourse } from "./course/archive-course.ts";
import { timeZoneFor } from "./course/courses.ts";
import { createCourse } from "./course/create-course.ts";
import { emptyTrash } from "./course/empty-trash.ts";
import { getCourse } from "./course/get-course.ts";
import { listCourses } from "./course/list-courses.ts";
import { announcementsAndGroups, listFilledParts } from "./course/list-filled-parts.ts";
import { listTrashedCourses } from "./course/list-trashed-courses.ts";
import { publishCourse } from "./course/publish-course.ts";
import { reopenCourse } from "./course/reopen-course.ts";
import { restoreCourse } from "./course/restore-course.ts";
import { trashCourse } from "./course/trash-course.ts";
import { unpublishCourse } from "./course/unpublish-course.ts";
import { updateCourse } from "./course/update-course.ts";
import { coursesLife } from "./course-life.ts";
import { announcementsBetween, announcementsSince } from "./dated.ts";
import { addGroups } from "./groups/add-groups.ts";
import { createGroupSet } from "./groups/create-group-set.ts";
import { distributeGroupMembers } from "./groups/distribute-group-members.ts";
import { leaveMyGroup } from "./groups/leave-my-group.ts";
import { listGroupSetUses } from "./groups/list-group-set-uses.ts";
import { listGroupSets } from "./groups/list-group-sets.ts";
import { listGroups } from "./groups/list-groups.ts";
import { listPeopleWithoutGroup } from "./groups/list-people-without-group.ts";
import { removeGroup } from "./groups/remove-group.ts";
import { removeGroupSet } from "./groups/remove-group-set.ts";
import { renameGroup } from "./groups/rename-group.ts";
import { setGroupOfPerson } from "./groups/set-group-of-person.ts";
import { signUpForGroup } from "./groups/sign-up-for-group.ts";
import { updateGroupSet } from "./groups/update-group-set.ts";
import { addCourseImage } from "./images/add-course-image.ts";
import { getCourseImage } from "./images/get-course-image.ts";
import { applyMemberImport } from "./imports/apply-member-import.ts";
import { cancelMemberImport } from "./imports/cancel-member-import.ts";
import { getMemberImport } from "./imports/get-member-import.ts";
import { getMemberImportReport } from "./imports/get-member-import-report.ts";
import { memberImporter } from "./imports/importer.ts";
import { issueMemberImportInvitations } from "./imports/issue-member-import-invitations.ts";
import { listMemberImportRows } from "./imports/list-member-import-rows.ts";
import { listMemberImports } from "./imports/list-member-imports.ts";
import { uploadMemberImport } from "./imports/upload-member-import.ts";
import { indexedAnnouncements, indexedCourses } from "./indexed.ts";
import { addPeople } from "./members/add-people.ts";
import { createCourseLink } from "./members/create-course-link.ts";
import { endEnrollment } from "./members/end-enrollment.ts";
import { enrollPerson } from "./members/enroll-person.ts";
import { joinByLink } from "./members/join-by-link.ts";
import { joinCourse } from "./members/join-course.ts";
import { listCourseLinks } from "./members/list-course-links.ts";
import { listEnrollments } from "./members/list-enrollments.ts";
import { openCourseLink } from "./members/open-course-link.ts";
import { renewJoinCode } from "./members/renew-join-code.ts";
import { restoreEnrollment } from "./members/restore-enrollment.ts";
import { revokeCourseLink } from "./members/revoke-course-link.ts";
import { setJoinCode } from "./members/set-join-code.ts";
import { showCourseLink } from "./members/show-course-link.ts";
import { migrations } from "./migrations.ts";
import { coursesNotifications } from "./notifications.ts";
import { createHeading } from "./outline/create-heading.ts";
import { createModule } from "./outline/create-module.ts";
import { getOutline } from "./outline/get-outline.ts";
import { moveHeading } from "./outline/move-heading.ts";
import { moveModule } from "./outline/move-module.ts";
import { portableModules } from "./outline/portable-modules.ts";
import { removeHeading } from "./outline/remove-heading.ts";
import { removeModule } from "./outline/remove-module.ts";
import { restoreModule } from "./outline/restore-module.ts";
import { updateHeading } from "./outline/update-heading.ts";
import { updateModule } from "./outline/update-module.ts";
import { coursesPerson } from "./personal-data/person-life.ts";
import { createSection } from "./sections/create-section.ts";
import { deleteSection, deleteSectionJob } from "./sections/delete-section.ts";
import { limitAssistant } from "./sections/limit-assistant.ts";
import { listSections } from "./sections/list-sections.ts";
import { renameSection } from "./sections/rename-section.ts";
import { sectionGuard } from "./sections/section-guard.ts";
import { workOfSection } from "./sections/section-life.ts";
import { setSectionsOfPeople } from "./sections/set-sections-of-people.ts";
import { admitStudents } from "./sign-up/admit-students.ts";
import { askToJoin } from "./sign-up/ask-to-join.ts";
import { beginJoinPasskey } from "./sign-up/begin-join-passkey.ts";
import { beyondOwnCourses, createStudentReset, signedUpWaysIn } from "./sign-up/create-student-reset.ts";
import { declineJoinRequests } from "./sign-up/decline-join-requests.ts";
import { getJoinRequest } from "./sign-up/get-join-request.ts";
import { forgetJoinRequests } from "./sign-up/join-requests.ts";
import { listJoinRequests } from "./sign-up/list-join-requests.ts";
import { openJoinCode } from "./sign-up/open-join-code.ts";
import { getCourseStorage } from "./storage/get-course-storage.ts";
import { listCourseStorage } from "./storage/list-course-storage.ts";
import { setStorageLimit } from "./storage/set-storage-limit.ts";
import { announcementSubject } from "./subjects.ts";
import { coursesTables } from "./tables.ts";
import { createTerm } from "./terms/create-term.ts";
import { listTerms } from "./terms/list-terms.ts";
import { removeTerm } from "./terms/remove-term.ts";
import { updateTerm } from "./terms/update-term.ts";
import { coursesActs, coursesThings } from "./things.ts";
import { announcementsTopic } from "./topics.ts";
import { coursesWebhooks } from "./webhooks.ts";
import { assignedGuard } from "./work/assigned-guard.ts";
import { closedBookGuard } from "./work/closed-book.ts";
import { examRoomGuard } from "./work/exam-room.ts";

export const coursesSlice = {
  name: "courses",
  grpcService: "CoursesService",
  uses: ["identity"],
  summary: "Courses and their members.",
  operations: [
    createCourse,
    updateCourse,
    listCourses,
    getCourse,
    joinCourse,
    renewJoinCode,
    enrollPerson,
    listEnrollments,
    endEnrollment,
    postAnnouncement,
    removeAnnouncement,
    listAnnouncements,
    getAnnouncement,
    updateAnnouncement,
    markAnnouncementsRead,
    countUnreadAnnouncements,
    listFilledParts,
    listAnnouncementReaders,
    addAnnouncementFile,
    getAnnouncementFile,
    getAssignTo,
    createHeading,
    updateHeading,
    moveHeading,
    removeHeading,
    createModule,
    updateModule,
    moveModule,
    removeModule,
    restoreModule,
    getOutline,
    createGroupSet,
    updateGroupSet,
    removeGroupSet,
    listGroupSets,
    addGroups,
    renameGroup,
    removeGroup,
    listGroups,
    listPeopleWithoutGroup,
    setGroupOfPerson,
    distributeGroupMembers,
    signUpForGroup,
    leaveMyGroup,
    publishCourse,
    unpublishCourse,
    archiveCourse,
    reopenCourse,
    trashCourse,
    restoreCourse,
    listTrashedCourses,
    previewCourseCopy,
    copyCourse,
    getCourseCopy,
    getCourseStorage,
    listCourseStorage,
    setStorageLimit,
    listTerms,
    createTerm,
    updateTerm,
    removeTerm,
    viewAsStudent,
    previewAsStudent,
    restoreEnrollment,
    setJoinCode,
    createCourseLink,
    showCourseLink,
    listCourseLinks,
    revokeCourseLink,
    openCourseLink,
    joinByLink,
    uploadMemberImport,
    getMemberImport,
    listMemberImports,
    listMemberImportRows,
    applyMemberImport,
    cancelMemberImport,
    getMemberImportReport,
    issueMemberImportInvitations,
    listGroupSetUses,
    addCourseImage,
    getCourseImage,
    listSections,
    createSection,
    renameSection,
    deleteSection,
    setSectionsOfPeople,
    limitAssistant,
    addPeople,
    openJoinCode,
    beginJoinPasskey,
    askToJoin,
    getJoinRequest,
    listJoinRequests,
    admitStudents,
    declineJoinRequests,
    createStudentReset,
  ],
  topics: [announcementsTopic],
  staysOpen: [
    { reason: "Listing, joining and creating other courses." },
    {
      reason: "The outline and announcements, which lead to the work and carry your corrections.",
      only: [
        getCourse,
        getOutline,
        listFilledParts,
        getCourseImage,
        listAnnouncements,
        getAnnouncement,
        getAnnouncementFile,
        countUnreadAnnouncements,
        markAnnouncementsRead,
      ],
    },
  ],
  migrations,
  withinSections: [
    { reason: "Listing, joining and creating other courses." },
    {
      reason: "The course and its outline.",
      only: [
        getCourse,
        listFilledParts,
        getOutline,
        previewAsStudent,
        addCourseImage,
        getCourseImage,
        createHeading,
        updateHeading,
        moveHeading,
        removeHeading,
        createModule,
        updateModule,
        moveModule,
        removeModule,
        restoreModule,
      ],
    },
    {
      reason: "Their own announcements.",
      only: [postAnnouncement, updateAnnouncement, removeAnnouncement],
      changesActivity: true,
    },
    {
      reason: "Announcements.",
      only: [
        listAnnouncements,
        getAnnouncement,
        markAnnouncementsRead,
        countUnreadAnnouncements,
        addAnnouncementFile,
        getAnnouncementFile,
      ],
    },
    {
      reason: "Groups can span sections, and only show names.",
      only: [
        listGroupSets,
        listGroups,
        listGroupSetUses,
        listPeopleWithoutGroup,
        createGroupSet,
        addGroups,
        renameGroup,
        setGroupOfPerson,
      ],
    },
    {
      reason: "Only their own sections.",
      only: [getAssignTo, listSections, listEnrollments, listAnnouncementReaders],
    },
  ],
  openInExamRoom: [
    {
      reason: "The name and description of the exam's course.",
      only: [getCourse],
      alsoFor: "other_sign_ins",
    },
    {
      reason: "The announcements of the exam's course.",
      only: [
        getCourseImage,
        listAnnouncements,
        getAnnouncement,
        getAnnouncementFile,
        countUnreadAnnouncements,
        markAnnouncementsRead,
      ],
    },
  ],
  tables: coursesTables,
  things: coursesThings,
  jobs: [makeCopy, deleteSectionJob, ...memberImporter.jobs],
  schedules: [emptyTrash, postScheduled, dropUnsentFiles, memberImporter.forget, forgetJoinRequests],
  course: coursesLife,
  timeZone: timeZoneFor,
  person: coursesPerson,
  contributes: [
    announcedMessages,
    assignedGuard,
    examRoomGuard,
    closedBookGuard,
    sectionGuard,
    workOfSection,
    beyondOwnCourses,
    signedUpWaysIn,
    ...coursesWebhooks,
    ...coursesActs,
    ...coursesNotifications,
    portableModules,
    indexedCourses,
    indexedAnnouncements,
    announcementsAndGroups,
    calendarDates({ about: announcementSubject, between: announcementsBetween }),
    news({ kind: "announcement", about: announcementSubject, since: announcementsSince }),
    copyChoice({ name: "outline", isDefault: true, notes: ["groups_empty"] }),
    copyChoice({ name: "announcements", isDefault: false, needs: ["images"] }),
  ],
} as const satisfies Slice;
