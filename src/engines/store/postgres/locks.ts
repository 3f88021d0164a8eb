/**
 * Our advisory locks. Each has two keys: `lockSpace`, which identifies Lyceum, and the id of what is locked. None outlives its
 * transaction.
 */

export const lockSpace = 0x4c594345; // "LYCE"
export const migrationLock = 1;
export const eventLogLock = 2;
export const starvationLock = 3;
