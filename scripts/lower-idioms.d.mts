/** The module with the idioms replaced. */
export function lowered(code: string, id: string): string;
