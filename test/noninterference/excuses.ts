/** What the test leaves out, by reason. `excuses.test.ts` fails for anything that is missing here, or no longer needs to be. */
export type Excuses = Readonly<Record<string, readonly string[]>>;

/** Tables that no secret changes. */
export const uncoveredTables: Excuses = {
  "Only staff read it. `test/all-slices/work/assistant-effects.test.ts` checks what it opens.": [
    "quiz_graders",
  ],
  "No read uses it. `test/all-slices/anonymous-grading.test.ts` compares what graders are offered.": [
    "grader_claims",
  ],
  "Rules for the whole school, which everyone is meant to notice.": [
    "terms",
    "course_defaults",
    "consent_defaults",
    "retention_periods",
    "tutor_school_rules",
    "language_model_rules",
    "chat_settings",
    "catalog_settings",
    "catalog_listings",
  ],
  "How admins have set up nodes, models and other systems. Nothing in them is about a student or a course.": [
    "cluster_nodes",
    "cluster_probes",
    "cluster_join_tokens",
    "cluster_authority",
    "backup_settings",
    "identity_providers",
    "lti_keys",
    "lti_tools",
    "lti_platforms",
    "language_model_servers",
    "language_model_tests",
    "language_model_trials",
    "language_model_files",
    "language_model_downloads",
    "outbound_deliveries",
  ],
  "Credentials and steps of signing in, which need a device or another server. Their slices test who reads them.":
    [
      "recovery_codes",
      "passkeys",
      "sign_in_challenges",
      "external_identities",
      "sign_in_attempts",
      "lti_launches",
      "lti_nonces",
    ],
  "Rules of grading, which the whole class is meant to know.": ["grade_curves", "attendance_rules"],
  "A confirmed problem is for the whole class. `problems.test.ts` checks when its solution is shown.": [
    "problems",
  ],
  "Where an exam's pages and scans lie. What is on them is in `paper_files`, which is covered.": [
    "paper_exams",
    "paper_pages",
  ],
  "Only says which course created an account. `test/all-slices/sign-up/resets.test.ts` checks what it allows.":
    ["admissions"],
  "What the test runner says about its machine.": ["runner_state"],
  "Only says when peer reviews are next allocated. No read uses it.": ["review_checks"],
  "They need another LMS, and only repeat grades that are covered.": [
    "lti_contexts",
    "lti_passbacks",
    "lti_passback_scores",
  ],
  "Records of merges, erasures, imports and copies. Those change what everyone sees, so they can't be kept secret.":
    [
      "person_merges",
      "moved_attempts",
      "person_erasures",
      "people_roster",
      "course_roster",
      "course_copies",
      "course_imports",
      "course_import_lines",
      "imported_items",
    ],
  "Their rows are gone again when the schools are compared.": [
    "password_reset_requests",
    "moderation_backlog",
    "thread_answering",
    "skill_updates",
  ],
  "They record emails and reminders, which the test compares as they are sent.": [
    "notification_mails",
    "reminders",
  ],
  "They need LibreOffice or a transcription server, and are read with the policy of their material.": [
    "material_documents",
    "material_slides",
    "material_transcripts",
  ],
  "It needs a website to crawl, and is read with the policy of its run.": ["website_visits"],
  "Statistics that are only made for more students than these schools have.": [
    "prediction_models",
    "prediction_versions",
    "feature_exports",
    "item_use",
  ],
};

/** Reads that aren't called. Only admins can call them. */
export const uncalledReads: Excuses = {
  "They count the commits and files of the whole school, which every secret changes.": [
    "cluster.getCluster",
    "system.checkFiles",
  ],
  "It reads nothing, and always gives the same answer.": ["tutor.stopAnswer"],
  "They ask other servers.": [
    "language-models.findServers",
    "language-models.testServer",
    "language-models.listServerModels",
  ],
};

/** Reads that answer no one in any school, so that comparing them proves little. */
export const unansweredReads: Excuses = {
  "It only runs the staff's own solution, on the inputs that they send.": ["autograders.recordTestOutputs"],
  "They read tables that are excused above.": [
    "identity.getPersonMerge",
    "identity.getErasure",
    "courses.getCourseCopy",
    "sso.getTestResult",
    "sso.getSamlCertificate",
    "materials.getMaterialDocument",
    "predictions.downloadFeatures",
    "lti.getLaunchClaims",
    "lti.getArrival",
    "course-import.getCourseImport",
    "course-import.listCourseImportLines",
  ],
  "They need a chat model, which these schools don't have.": ["tutor.measureModel", "problems.askCoach"],
  "It needs real scans to make PDFs of.": ["paper-exams.downloadPaperPdfs"],
  "Only Lyceum itself calls them.": [
    "quizzes.getExamConfig",
    "lti.listKeys",
    "lti.listLineItems",
    "lti.listResults",
    "lti.listMembers",
    "lti.findIssuer",
    "lti.getSelection",
  ],
  "No secret has a rubric that changed after grading, or a game with an image.": [
    "assignments.previewRubric",
    "games.getGameImage",
  ],
};

/** Reads that a view can't make because they use a private table. Any other page must go on working in a view. */
export const refusedInViews: Excuses = {
  "Calendar apps call it without a session, so no page does.": ["calendar.readFeed"],
  "A case says who reported a post, which may be the viewer's.": [
    "moderation.getCase",
    "moderation.listCases",
    "moderation.summarizeQueue",
  ],
  "They are made from conversations. Admins can open them under their own name.": [
    "tutor.getInsights",
    "tutor.listAskedQuestions",
    "tutor.listTopics",
    "tutor.exportRatings",
  ],
};

/** The names, sorted. */
export const excused = (excuses: Excuses): string[] => Object.values(excuses).flat().sort();
