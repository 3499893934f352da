// Chooses a region when the options don't name one. The SDK insists on a region, even though most
// S3-compatible servers don't use one.

const LAST_RESORT = "us-east-1";

/**
 * Looks in the same places as the SDK, but only asks the EC2 metadata service if nothing has been
 * configured. The host's region says nothing about a custom endpoint, and outside EC2, that address
 * could belong to anyone.
 */
export async function defaultRegion(hasEndpoint: boolean): Promise<string> {
  const config = await import("@smithy/core/config");
  const sources = config.NODE_REGION_CONFIG_OPTIONS;
  const files = config.NODE_REGION_CONFIG_FILE_OPTIONS;
  const fallback = process.env["AWS_DEFAULT_REGION"] || undefined;
  const forEndpoint = fallback ?? LAST_RESORT;
  const region = config.loadConfig(
    {
      environmentVariableSelector: sources.environmentVariableSelector,
      configFileSelector: (profile) =>
        profile["region"] ?? (profile["endpoint_url"] ? forEndpoint : undefined),
      default: hasEndpoint ? forEndpoint : (fallback ?? sources.default),
    },
    { ...files, ignoreCache: true },
  );
  return region().catch(() => LAST_RESORT);
}
