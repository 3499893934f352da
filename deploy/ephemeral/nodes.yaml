# The DNS name in "peers" of cluster.json. It lists pods that are not ready too, because the nodes
# must find each other before they can become ready.
apiVersion: v1
kind: Service
metadata: { name: members }
spec:
  clusterIP: None
  publishNotReadyAddresses: true
  selector: { app.kubernetes.io/name: quorate }
  ports: [{ name: peer, port: 7101 }]
---
# The address for clients. A follower redirects them to the address of the leader's pod.
apiVersion: v1
kind: Service
metadata: { name: quorate }
spec:
  selector: { app.kubernetes.io/name: quorate }
  ports: [{ name: http, port: 8101 }, { name: client, port: 8201 }]
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata: { name: quorate }
spec:
  maxUnavailable: 1
  selector:
    matchLabels: { app.kubernetes.io/name: quorate }
---
apiVersion: apps/v1
kind: Deployment
metadata: { name: quorate }
spec:
  replicas: 3
  # An update starts a new pod and lets it catch up. Only then does an old pod hand over its vote.
  strategy:
    rollingUpdate: { maxSurge: 1, maxUnavailable: 0 }
  selector:
    matchLabels: { app.kubernetes.io/name: quorate }
  template:
    metadata:
      labels: { app.kubernetes.io/name: quorate }
    spec:
      automountServiceAccountToken: false
      # Kubernetes would add variables for the service quorate. They would begin with QUORATE_, like
      # the variables of the configuration.
      enableServiceLinks: false
      securityContext:
        runAsNonRoot: true
        fsGroup: 1000
        seccompProfile: { type: RuntimeDefault }
      # The data is lost if a majority of the voters stops at once.
      topologySpreadConstraints:
        - topologyKey: kubernetes.io/hostname
          maxSkew: 1
          whenUnsatisfiable: ScheduleAnyway
          labelSelector:
            matchLabels: { app.kubernetes.io/name: quorate }
      containers:
        - name: quorate
          image: quorate
          args: [start, --config, config/cluster.json]
          ports:
            - { name: peer, containerPort: 7101 }
            - { name: http, containerPort: 8101 }
            - { name: client, containerPort: 8201 }
          livenessProbe:
            httpGet: { path: /livez, port: http }
            timeoutSeconds: 5
          readinessProbe:
            httpGet: { path: "/readyz?writes=optional", port: http }
            periodSeconds: 2
            timeoutSeconds: 2
          # There is no CPU limit, because a throttled leader misses heartbeats.
          resources:
            requests: { cpu: 250m, memory: 1Gi }
            limits: { memory: 1Gi }
          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities: { drop: [ALL] }
          volumeMounts:
            - { name: config, mountPath: /etc/quorate/config }
            - { name: secret, mountPath: /etc/quorate/secret }
      volumes:
        - { name: config, configMap: { name: quorate } }
        - { name: secret, secret: { secretName: quorate, defaultMode: 0440 } }
