# Limits who can connect to the nodes. This is optional, so add it to "resources" in
# kustomization.yaml if you want it.
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata: { name: quorate }
spec:
  podSelector:
    matchLabels: { app.kubernetes.io/name: quorate }
  policyTypes: [Ingress]
  ingress:
    - from:
        - podSelector:
            matchLabels: { app.kubernetes.io/name: quorate }
      ports: [{ port: 7101 }]
    # Give this label to your clients and to Prometheus, either on their pods or on their namespace.
    - from:
        - namespaceSelector: {}
          podSelector:
            matchLabels: { quorate-client: "true" }
        - namespaceSelector:
            matchLabels: { quorate-client: "true" }
      ports: [{ port: 8101 }, { port: 8201 }]
