// The environment variables that tell `test:deploy` which Docker engine and Kubernetes cluster to
// use. They deliberately have no defaults, because the tests delete volumes and the user's current
// context could be production.

const meanings = {
  QUORATE_TEST_DOCKER_HOST: "a Docker engine on this host, such as unix:///var/run/docker.sock",
  QUORATE_TEST_KUBECONFIG: "the kubeconfig file for a cluster that the tests are allowed to modify",
  QUORATE_TEST_LOAD_IMAGE:
    "a command that copies an image into the test cluster, such as `kind load docker-image`",
} as const;

export function required(name: keyof typeof meanings): string {
  const value = process.env[name] ?? "";
  if (value !== "") return value;
  throw new Error(
    `${name} isn't set, and \`test:deploy\` never falls back to your current context. Set it ` +
      `to ${meanings[name]}.`,
  );
}
