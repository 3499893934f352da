# The headless Service that "peers" in cluster.json refers to. It includes pods that aren't ready
# yet, because nodes have to find each other before they can become ready.
apiVersion: v1
kind: Service
metadata: { name: members }
spec:
  clusterIP: None
  publishNotReadyAddresses: true
  selector: { app.kubernetes.io/name: quorate }
  ports: [{ name: peer, port: 7101 }, { name: https, port: 8101 }, { name: client, port: 8201 }]
---
# Clients connect to this Service. Followers redirect them to the leader's per-pod Service below.
apiVersion: v1
kind: Service
metadata: { name: quorate }
spec:
  selector: { app.kubernetes.io/name: quorate }
  ports: [{ name: https, port: 8101 }, { name: client, port: 8201 }]
---
# Each pod gets its own Service so that it has a stable IP address. A pod's own IP changes when it's
# replaced, so a client with a cached DNS record for the pod would be redirected to a dead address.
# If you run more than five pods, add a Service for each extra one.
apiVersion: v1
kind: Service
metadata: { name: quorate-0 }
spec:
  publishNotReadyAddresses: true
  selector: { statefulset.kubernetes.io/pod-name: quorate-0 }
  ports: [{ name: https, port: 8101 }, { name: client, port: 8201 }]
---
apiVersion: v1
kind: Service
metadata: { name: quorate-1 }
spec:
  publishNotReadyAddresses: true
  selector: { statefulset.kubernetes.io/pod-name: quorate-1 }
  ports: [{ name: https, port: 8101 }, { name: client, port: 8201 }]
---
apiVersion: v1
kind: Service
metadata: { name: quorate-2 }
spec:
  publishNotReadyAddresses: true
  selector: { statefulset.kubernetes.io/pod-name: quorate-2 }
  ports: [{ name: https, port: 8101 }, { name: client, port: 8201 }]
---
apiVersion: v1
kind: Service
metadata: { name: quorate-3 }
spec:
  publishNotReadyAddresses: true
  selector: { statefulset.kubernetes.io/pod-name: quorate-3 }
  ports: [{ name: https, port: 8101 }, { name: client, port: 8201 }]
---
apiVersion: v1
kind: Service
metadata: { name: quorate-4 }
spec:
  publishNotReadyAddresses: true
  selector: { statefulset.kubernetes.io/pod-name: quorate-4 }
  ports: [{ name: https, port: 8101 }, { name: client, port: 8201 }]
