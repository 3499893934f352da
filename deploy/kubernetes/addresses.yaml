# The DNS name in "peers" of cluster.json. It lists pods that are not ready too, because the nodes
# must find each other before they can become ready.
apiVersion: v1
kind: Service
metadata: { name: members }
spec:
  clusterIP: None
  publishNotReadyAddresses: true
  selector: { app.kubernetes.io/name: quorate }
  ports: [{ name: peer, port: 7101 }, { name: https, port: 8101 }, { name: client, port: 8201 }]
---
# The address for clients. A follower redirects them to the Service of the leader's pod.
apiVersion: v1
kind: Service
metadata: { name: quorate }
spec:
  selector: { app.kubernetes.io/name: quorate }
  ports: [{ name: https, port: 8101 }, { name: client, port: 8201 }]
---
# Each pod has a Service, whose IP address never changes. A new pod has a new IP address, so with
# the pod's own DNS name, a cached response would send redirected clients to a dead address.
# For more than five pods, add further Services.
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
