/** Our advisory locks. They have two numbers, ours and what is locked, and never outlive a transaction. */

export const lockSpace = 0x4c594345; // "LYCE"
export const migrationLock = 1;
export const eventLogLock = 2;
export const starvationLock = 3;
