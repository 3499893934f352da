// The names that docs/operate/members.md leaves to its reader.
export declare const outbox: { flush(options: { signal: AbortSignal }): Promise<void> };
