# ../README.md has the commands that create the missing files. The namespace is part of "peers" in
# cluster.json.
apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
namespace: quorate-locks
resources: [namespace.yaml, nodes.yaml]

images:
  # Set newName to the place to which you pushed the image of ../Dockerfile.
  - { name: quorate, newName: registry.example/quorate, newTag: "0.1.0" }

# These names change with their contents, so each change starts a rolling update.
configMapGenerator:
  - { name: quorate, files: [cluster.json] }
secretGenerator:
  - { name: quorate, files: [secret/peers.secret] }
