/** The emails of this slice. They only say that something happened, because records don't belong in an inbox. */
import { type MailingStep, mailPerson } from "#slices/identity/api.ts";

interface MailText {
  readonly subject: string;
  readonly text: string;
}

/** Emails each of these people once. */
export async function mailPeople(step: MailingStep, personIds: readonly string[], mail: MailText) {
  for (const personId of new Set(personIds))
    await mailPerson(step, { personId, key: `privacy ${step.newId()}`, ...mail });
}

export const choiceMadeMail: MailText = {
  subject: "Your privacy choices have changed",
  text: "Your guardian or the school changed what your data may be used for. Open Privacy on your account page to see the change.",
};

export const minorMail: MailText = {
  subject: "Your guardians now decide about your data",
  text: "Because you're a minor, optional uses of your data need a guardian's consent. Your guardians can also see your progress and grades. Open Privacy on your account page to see who they are.",
};

export const adultMail: MailText = {
  subject: "You now decide about your data",
  text: "Your guardians no longer decide for you. What they chose applies until you change it under Privacy on your account page. They can still see your progress until you remove them as observers.",
};

export function guardianMail(studentName: string): MailText {
  return {
    subject: `Choose how the school may use data about ${studentName}`,
    text: `The school has named you as a guardian of ${studentName}. You can see their progress and grades, and optional uses of their data need a guardian's consent. Open Privacy on your account page to choose.`,
  };
}

export const correctionWaitingMail: MailText = {
  subject: "A request to correct a record needs an answer",
  text: "Open School, then Privacy, to answer it.",
};

export const correctionAnsweredMail: MailText = {
  subject: "The school has answered your request to correct a record",
  text: "Open Privacy on your account page to read the answer. If the school declined, you have the right to a hearing and to add a statement to the record.",
};
