/** The minimum length of a vault passphrase. */
export const shortestPassphrase = 8;

export const isLongEnough = (passphrase: string): boolean => Array.from(passphrase).length >= shortestPassphrase;
