// The names that docs/use/jobs.md leaves to its reader.
export declare function sendInvoices(): Promise<void>;
