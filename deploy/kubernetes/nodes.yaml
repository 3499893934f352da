apiVersion: policy/v1
kind: PodDisruptionBudget
metadata: { name: quorate }
spec:
  maxUnavailable: 1
  selector:
    matchLabels: { app.kubernetes.io/name: quorate }
---
apiVersion: apps/v1
kind: StatefulSet
metadata: { name: quorate }
spec:
  serviceName: members
  # Pods beyond "voters" of cluster.json are learners. Lower "voters" before you scale below it.
  replicas: 3
  # Start all pods at once, because no node is ready before all three have bootstrapped the cluster.
  # Updates still replace one pod at a time.
  podManagementPolicy: Parallel
  minReadySeconds: 10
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
        fsGroupChangePolicy: OnRootMismatch
        seccompProfile: { type: RuntimeDefault }
      # Puts each pod on another machine. Remove this rule for a trial on one machine.
      affinity:
        podAntiAffinity:
          requiredDuringSchedulingIgnoredDuringExecution:
            - topologyKey: kubernetes.io/hostname
              labelSelector:
                matchLabels: { app.kubernetes.io/name: quorate }
      # A pod without its own Service must not join: if it became the leader, redirects would fail.
      initContainers:
        - name: has-service-in-addresses-yaml
          image: quorate
          command: [getent, hosts, "$(POD).$(NAMESPACE).svc"]
          env:
            - { name: POD, valueFrom: { fieldRef: { fieldPath: metadata.name } } }
            - { name: NAMESPACE, valueFrom: { fieldRef: { fieldPath: metadata.namespace } } }
          resources:
            requests: { cpu: 10m, memory: 64Mi }
            limits: { memory: 64Mi }
          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities: { drop: [ALL] }
      containers:
        - name: quorate
          image: quorate
          args: [start, --config, config/cluster.json]
          # QUORATE_ARCHIVE and its credentials.
          envFrom: [{ secretRef: { name: quorate-archive, optional: true } }]
          env:
            # Redirect clients to the Service of the pod. The certificate has that name, but not
            # the pod's IP address.
            - { name: POD, valueFrom: { fieldRef: { fieldPath: metadata.name } } }
            - { name: NAMESPACE, valueFrom: { fieldRef: { fieldPath: metadata.namespace } } }
            - { name: QUORATE_ADVERTISE_HTTP, value: "https://$(POD).$(NAMESPACE).svc:8101" }
            - { name: QUORATE_ADVERTISE_CLIENT, value: "$(POD).$(NAMESPACE).svc:8201" }
          ports:
            - { name: peer, containerPort: 7101 }
            - { name: https, containerPort: 8101 }
            - { name: client, containerPort: 8201 }
          # Allows an hour for loading the state, which a restart would begin again.
          startupProbe:
            httpGet: { path: /livez, port: https, scheme: HTTPS }
            periodSeconds: 2
            failureThreshold: 1800
          # Restarts a failed node, but none that only lacks a quorum. If the settings have changed,
          # it also restarts an empty node that waits for a cluster, which then loads them.
          livenessProbe:
            exec:
              command:
                - node
                - --eval
                - |
                  // Kubernetes creates this file at each start of the container.
                  const startedAt = fs.statSync("/dev/termination-log").mtime;
                  const isNewer = (folder) => fs.statSync(folder).mtime > startedAt;
                  const settings = ["config", "tls", "archive"].some(isNewer) ? "changed" : "same";
                  const url = `https://127.0.0.1:8101/livez?settings=${settings}`;
                  // A restart does not help against an expired certificate.
                  https.get(url, { rejectUnauthorized: false }, ({ statusCode }) => {
                    process.exit(statusCode === 200 ? 0 : 1);
                  });
            timeoutSeconds: 15
          # With writes=optional, a cluster whose state is full stays reachable for reads and
          # deletions.
          readinessProbe:
            httpGet: { path: "/readyz?writes=optional", port: https, scheme: HTTPS }
            periodSeconds: 2
            timeoutSeconds: 2
          # Requests still arrive until the Service for clients has dropped this pod.
          lifecycle: { preStop: { exec: { command: [sleep, "5"] } } }
          # There is no CPU limit, because a throttled leader misses heartbeats.
          resources:
            requests: { cpu: 500m, memory: 2Gi }
            limits: { memory: 2Gi }
          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities: { drop: [ALL] }
          volumeMounts:
            - { name: data, mountPath: /var/lib/quorate }
            - { name: config, mountPath: /etc/quorate/config }
            - { name: tls, mountPath: /etc/quorate/tls }
            - { name: archive, mountPath: /etc/quorate/archive }
      volumes:
        - { name: config, configMap: { name: quorate } }
        - { name: tls, secret: { secretName: quorate-tls, defaultMode: 0440 } }
        # Only for the liveness probe: a volume shows a change, but variables do not.
        - name: archive
          secret: { secretName: quorate-archive, optional: true, defaultMode: 0440 }
  volumeClaimTemplates:
    - metadata: { name: data }
      spec:
        accessModes: [ReadWriteOnce]
        resources: { requests: { storage: 10Gi } }
