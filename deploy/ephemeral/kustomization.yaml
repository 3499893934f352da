# docs/deploy/kubernetes.md of Quorate has the commands that create the missing files.
# The namespace is part of "peers" in cluster.json.
apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
namespace: quorate-locks
resources: [namespace.yaml, nodes.yaml]

images:
  # Build ../Dockerfile, push the image, and set newName to its name.
  - { name: quorate, newName: registry.example/quorate, newTag: "0.1.0" }

# The generated names contain a hash of the contents, so each change starts a rolling update.
configMapGenerator:
  - { name: quorate, files: [cluster.json] }
secretGenerator:
  - { name: quorate, files: [secret/peers.secret] }
