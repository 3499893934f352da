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
# Clients connect to this Service. It can pick any pod, since followers forward to the leader.
apiVersion: v1
kind: Service
metadata: { name: quorate }
spec:
  selector: { app.kubernetes.io/name: quorate }
  ports: [{ name: https, port: 8101 }, { name: client, port: 8201 }]
