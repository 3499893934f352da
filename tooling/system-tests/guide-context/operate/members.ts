// Declarations that the code samples in docs/operate/members.md assume exist.
export declare const outbox: { flush(options: { signal: AbortSignal }): Promise<void> };
