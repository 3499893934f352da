# Quorate doesn't use the Kubernetes API, so this account doesn't have any permissions or a token.
apiVersion: v1
kind: ServiceAccount
metadata: { name: quorate }
automountServiceAccountToken: false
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
kind: StatefulSet
metadata: { name: quorate }
spec:
  serviceName: members
  # If there are more pods than "voters" in cluster.json, the extra ones run as learners. Follow
  # the guide's steps before you scale below that number.
  replicas: 3
  # Start the pods in parallel, because none of them is ready until all three have bootstrapped the
  # cluster. Rolling updates still replace one pod at a time.
  podManagementPolicy: Parallel
  minReadySeconds: 10
  selector:
    matchLabels: { app.kubernetes.io/name: quorate }
  template:
    metadata:
      labels: { app.kubernetes.io/name: quorate }
    spec:
      serviceAccountName: quorate
      # Otherwise Kubernetes would inject QUORATE_* environment variables for the "quorate" Service,
      # which would clash with Quorate's own settings.
      enableServiceLinks: false
      securityContext:
        runAsNonRoot: true
        fsGroup: 1000
        fsGroupChangePolicy: OnRootMismatch
        seccompProfile: { type: RuntimeDefault }
      # Schedule each pod on a different host. Remove this rule to try Quorate on a single host.
      affinity:
        podAntiAffinity:
          requiredDuringSchedulingIgnoredDuringExecution:
            - topologyKey: kubernetes.io/hostname
              labelSelector:
                matchLabels: { app.kubernetes.io/name: quorate }
      # Spread the pods across zones. ScheduleAnyway also allows hosts that aren't in a zone.
      topologySpreadConstraints:
        - maxSkew: 1
          topologyKey: topology.kubernetes.io/zone
          whenUnsatisfiable: ScheduleAnyway
          labelSelector:
            matchLabels: { app.kubernetes.io/name: quorate }
      containers:
        - name: quorate
          image: quorate
          args: [start, --config, config/cluster.json]
          # To enable continuous backups, put QUORATE_ARCHIVE, its credentials and
          # QUORATE_ARCHIVE_KEY in this secret. Generate the key with age-keygen, and keep a copy
          # somewhere else, because you can't restore without it.
          envFrom: [{ secretRef: { name: quorate-archive, optional: true } }]
          env:
            # Advertise the pod's DNS name so that clients can go straight to the leader. The TLS
            # certificate covers that name, but not the pod's IP address.
            - { name: POD, valueFrom: { fieldRef: { fieldPath: metadata.name } } }
            - { name: NAMESPACE, valueFrom: { fieldRef: { fieldPath: metadata.namespace } } }
            - name: QUORATE_ADVERTISE_HTTP
              value: "https://$(POD).members.$(NAMESPACE).svc:8101"
            - name: QUORATE_ADVERTISE_CLIENT
              value: "$(POD).members.$(NAMESPACE).svc:8201"
          ports:
            - { name: peer, containerPort: 7101 }
            - { name: https, containerPort: 8101 }
            - { name: client, containerPort: 8201 }
          # Allow up to an hour to load the state, since a restart would have to start from scratch.
          startupProbe:
            httpGet: { path: /livez, port: https, scheme: HTTPS }
            periodSeconds: 2
            failureThreshold: 1800
          # Restarts a node that has failed, but not one that has only lost quorum. Also restarts an
          # empty node that's waiting for a cluster if its config has changed, so that it picks up
          # the new settings.
          livenessProbe:
            exec:
              command:
                - node
                - --eval
                - |
                  // Kubernetes recreates this file every time the container starts.
                  const startedAt = fs.statSync("/dev/termination-log").mtime;
                  const isNewer = (folder) => fs.statSync(folder).mtime > startedAt;
                  const settings = ["config", "tls", "archive"].some(isNewer) ? "changed" : "same";
                  const url = `https://127.0.0.1:8101/livez?settings=${settings}`;
                  // Skip TLS verification, since a restart wouldn't fix an expired certificate.
                  https.get(url, { rejectUnauthorized: false }, ({ statusCode }) => {
                    process.exit(statusCode === 200 ? 0 : 1);
                  });
            timeoutSeconds: 15
          # writes=optional keeps the cluster reachable for reads and deletes when it's full.
          readinessProbe:
            httpGet: { path: "/readyz?writes=optional", port: https, scheme: HTTPS }
            periodSeconds: 2
            timeoutSeconds: 2
          # Delay shutdown, because requests keep arriving until the Service removes this pod.
          lifecycle: { preStop: { exec: { command: [sleep, "5"] } } }
          # Don't set a CPU limit, because a throttled leader will miss heartbeats.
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
        # Mounted only so that the liveness probe can detect changes. Unlike environment variables,
        # volumes are updated while the pod is running.
        - name: archive
          secret: { secretName: quorate-archive, optional: true, defaultMode: 0440 }
  volumeClaimTemplates:
    - metadata: { name: data }
      spec:
        accessModes: [ReadWriteOnce]
        resources: { requests: { storage: 10Gi } }
