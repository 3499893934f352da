// Declarations that the code samples in docs/locks/jobs.md assume exist.
export declare function sendInvoices(): Promise<void>;
