// The names that docs/locks/jobs.md leaves to its reader.
export declare function sendInvoices(): Promise<void>;
