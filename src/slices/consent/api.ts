/** What other slices may use from consent. Everything else in this folder is private. */
export { changeOwnConsent, choiceRefusals } from "./choices/change.ts";
export { hasConsent, loadConsent, withoutConsent } from "./choices/decide.ts";
export { consentPurpose, directory, type Purpose } from "./choices/purpose.ts";
export { logDisclosure, logDisclosureOutside, logDisclosures } from "./disclosures/log.ts";
export { retentionRuleFor } from "./retention/rule.ts";
