/** How a student learns, and what is in their account. */
import { crc32 } from "node:zlib";
import { dayMs } from "#base/time-units.ts";
import { startPushService } from "#engines/web-push/testing.ts";
import { fixturePassword } from "#slices/identity/fixtures.ts";
import { buildCard } from "#slices/practice/fixtures.ts";
import { buildProblem } from "#slices/problems/fixtures.ts";
import { webhookUrl } from "../school.ts";
import { secret, staff, staffAndStudent } from "../secret.ts";

const page = { title: "Cells", text: "They are small.", published: true };

export const personalSecrets = [
  secret(
    "what a student has read",
    [...staffAndStudent, "parent"],
    async ({ teacher, student, courseId, maybe }) => {
      const { materialId } = await teacher.does("materials.createPage", page);
      const { websiteId } = await teacher.does("websites.listWebsites", { courseId });
      const { pageId } = await teacher.does("websites.listWebPages", { websiteId });
      await maybe(async () => {
        await student.does("materials.markMaterialRead", { materialId });
        await student.does("websites.recordWebPageReading", { pageId });
        await student.does("courses.markAnnouncementsRead");
        await student.does("progress.recordVisit");
      });
    },
  ),
  secret(
    "flashcards, goals and next steps",
    ["student"],
    async ({ teacher, student, test, courseId, either, text }) => {
      const { materialId = "" } = await teacher.does("materials.createPage", page);
      const cardId = await buildCard(test, courseId, materialId);
      await teacher.does("practice.saveTerm", {
        termId: cardId,
        term: "Cell",
        definition: "The unit of life.",
      });
      await student.does("practice.reviewCard", { cardId, rating: either("again", "good") });
      await student.does("practice.setExam", {
        exam: { examAt: test.clock.now() + either(7, 9) * dayMs, moduleIds: [""] },
      });
      await student.does("practice.setProfile", { interests: [text()], minutesPerWeek: either(30, 60) });
      await student.does("practice.recordSuggestion", {
        stepId: "practice",
        reason: "new",
        outcome: either("started", "postponed"),
      });
    },
  ),
  secret(
    "what a student typed for a problem",
    ["admin", "student"],
    async ({ teacher, student, test, courseId, text }) => {
      const { problemId, partId } = await buildProblem(test, courseId, teacher.id);
      // Words would be refused, because the key is a number.
      await student.does("problems.answerPart", { problemId, partId, answer: String(crc32(text())) });
    },
  ),
  secret("a sheet that isn't confirmed", staff, async ({ teacher, text }) => {
    const uploadId = await teacher.uploads(
      `## Problem 1\n\nWhy?\n\n## Solution\n\n${text()}`,
      `${text()}.md`,
    );
    await teacher.does("problems.uploadSheet", { uploadId });
  }),
  secret("whether a draft is organizational", staff, async ({ teacher, either }) => {
    const { materialId } = await teacher.does("materials.createPage", { ...page, published: false });
    await teacher.does("skills.setMaterialRole", { materialId, isOrganizational: either(false, true) });
  }),
  secret("who reported a flashcard", ["admin", "student"], ({ student, friend, either }) =>
    either(student, friend).does("practice.reportProblem", { cardId: "cell" }),
  ),
  secret("a key term of a draft", staff, async ({ teacher, test, courseId, text }) => {
    const { materialId = "" } = await teacher.does("materials.createPage", { ...page, published: false });
    const termId = await buildCard(test, courseId, materialId, { id: "hidden" });
    await teacher.does("practice.saveTerm", { termId, term: "Whale", definition: text() });
  }),
  secret("a drafted flashcard", staff, async ({ teacher, test, courseId, text }) => {
    const source = "Whales breathe air through a blowhole.";
    const { materialId = "" } = await teacher.does("materials.createPage", { ...page, text: source });
    await test.kernel.settle();
    const { passageId = "" } = await teacher.does("assistants.readMaterial", { courseId, materialId });
    const card = { passageIds: [passageId], source, term: "Blowhole", definition: text() };
    await teacher.does("practice.draftCards", { courseId, cards: [card] });
  }),
  secret("a student's account and settings", ["admin", "student"], ({ student, maybe, text }) =>
    maybe(async () => {
      await student.does("identity.createAccessToken", { name: text() });
      await student.does("identity.beginTotp", { currentPassword: fixturePassword });
      await student.does("identity.exportPerson");
      await student.does("calendar.openFeed");
      await student.does("observers.createPairingCode");
      await student.does("consent.setChoice", { purpose: "research", isGiven: true });
      await student.does("language-models.setConsent", { consent: "school" });
      await student.does("consent.requestCorrection", {
        personId: student.id,
        record: text(),
        reason: text(),
      });
    }),
  ),
  secret("what the office keeps about people", ["admin"], ({ admin, friend, maybe, text }) =>
    maybe(async () => {
      const personId = friend.id;
      const { id: minorId } = await admin.does("identity.addPerson", {
        name: text(),
        email: "new@lindenhof.example",
        roles: ["student"],
      });
      await admin.does("observers.linkObserver", { observerId: personId, studentId: minorId });
      await admin.does("consent.setGuardians", {
        personId: minorId,
        adultOn: "2030-01-01",
        guardianIds: [personId],
      });
      await admin.does("consent.recordDisclosure", {
        personId,
        recipient: text(),
        records: "Grades",
        reason: text(),
        basis: "consent",
      });
      await friend.does("notifications.updateNotificationPreferences", {
        version: 1,
        kinds: [{ kind: "announcement_posted", mail: "off" }],
      });
      await using device = await startPushService();
      await friend.does("notifications.subscribeToPush", { ...device.subscription });
      await admin.does("rosters.setExternalId", { kind: "person", id: personId, externalId: "S-1" });
      await admin.does("identity.createPasswordReset", { personId });
      await admin.does("identity.updatePerson", { personId, version: 1, email: "finn@new.example" });
      const people = "email,name,role\nbo@lindenhof.example,Bo,student\n";
      await admin.does("identity.uploadPeopleImport", {
        uploadId: await admin.uploads(people, "people.csv"),
      });
    }),
  ),
  secret("who waits to be admitted", ["admin", "teacher"], async ({ teacher, test, text }) => {
    const { joinCode = "" } = await teacher.does("courses.getCourse");
    await test.must(null, "courses.askToJoin", { joinCode, name: text(), password: fixturePassword });
  }),
  secret("a webhook", ["admin"], ({ admin, maybe }) =>
    maybe(async () => {
      const { id: accessTokenId } = await admin.does("identity.createAccessToken", { name: "Another" });
      const settings = { url: webhookUrl, eventTypes: ["course.copied"], accessTokenId };
      const { webhookId } = await admin.does("webhooks.createWebhook", settings);
      await admin.does("webhooks.sendTest", { webhookId });
    }),
  ),
  secret("who is muted, or turned personalization off", staff, ({ teacher, friend, maybe }) =>
    maybe(async () => {
      await friend.does("consent.setChoice", { purpose: "personalization", isGiven: false });
      await friend.does("identity.setTimeZone", { timeZone: "Asia/Tokyo" });
      await teacher.does("chat.muteStudent", { personId: friend.id });
    }),
  ),
];
