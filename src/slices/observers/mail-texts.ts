/** The texts of emails about links. */
import type { ObserverLink } from "./schema.ts";

interface MailText {
  readonly subject: string;
  readonly text: string;
}

/** To the student. */
export function observedMail({ observer, origin }: ObserverLink): MailText {
  const how = origin === "admin" ? "An admin set this up." : "They used one of your pairing codes.";
  return {
    subject: `${observer.name} can now see how you're doing`,
    text: `${observer.name} can now see how you're doing in your courses. ${how}

They can see what is due, what you've submitted and read, and your released grades with feedback. They can't see your drafts, your questions or other students, and they can't change anything.

You can stop this at any time in your account settings.`,
  };
}

/** To the observer. */
export function linkedMail({ student }: ObserverLink): MailText {
  return {
    subject: `You can now see how ${student.name} is doing`,
    text: `On your home page, you can see what is due for ${student.name}, what is late, and new grades.

${student.name} was also notified. Either of you can stop this at any time in your account settings.`,
  };
}

/** To the people who didn't end it. */
export function endedMail({ observer, student }: ObserverLink, to: string): MailText {
  return to === student.personId
    ? {
        subject: `${observer.name} no longer observes you`,
        text: `${observer.name} can no longer see how you're doing.`,
      }
    : {
        subject: `You no longer observe ${student.name}`,
        text: `You can no longer see how ${student.name} is doing. If you didn't expect this, ask them or the school.`,
      };
}
