/** The message of whatever was thrown, which needn't be an `Error`. */
export const messageOf = (error: unknown): string => (error instanceof Error ? error.message : String(error));
