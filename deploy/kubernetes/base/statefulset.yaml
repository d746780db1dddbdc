apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: balsa
spec:
  serviceName: balsa-members
  replicas: 3
  # Start all pods together: none becomes ready without a quorum.
  podManagementPolicy: Parallel
  template:
    spec:
      # Longer than a member needs to transfer leadership and drain its requests. It does both on
      # SIGTERM, so no preStop hook is needed.
      terminationGracePeriodSeconds: 45
      enableServiceLinks: false
      # Members do not use the Kubernetes API.
      automountServiceAccountToken: false
      securityContext:
        runAsNonRoot: true
        runAsUser: 10001
        runAsGroup: 10001
        fsGroup: 10001
        seccompProfile:
          type: RuntimeDefault
      affinity:
        podAntiAffinity:
          preferredDuringSchedulingIgnoredDuringExecution:
            - weight: 100
              podAffinityTerm:
                topologyKey: kubernetes.io/hostname
                labelSelector:
                  matchLabels:
                    app.kubernetes.io/name: balsa
      containers:
        - name: balsa
          image: balsa:local
          command: ["/bin/sh", "/etc/balsa/start.sh"]
          env:
            - name: POD_NAME
              valueFrom:
                fieldRef:
                  fieldPath: metadata.name
            # The number of initial members. Resize the cluster with membership changes, not here.
            - name: MEMBERS
              value: "3"
            - name: BOOTSTRAP
              value: static
          envFrom:
            - configMapRef:
                name: balsa-settings
          ports:
            - name: clients
              containerPort: 2379
            - name: members
              containerPort: 2380
            # Metrics and probes, in plaintext even if the client port requires certificates.
            - name: metrics
              containerPort: 2381
          # Allows time to replay a long log.
          startupProbe:
            httpGet:
              path: /livez
              port: metrics
            periodSeconds: 2
            timeoutSeconds: 2
            failureThreshold: 150
          # Checks the process and its disk. A member that waits for a quorum is not restarted.
          livenessProbe:
            httpGet:
              path: /livez
              port: metrics
            periodSeconds: 10
            timeoutSeconds: 5
            failureThreshold: 6
          # Ready means that it can serve a linearizable read.
          readinessProbe:
            httpGet:
              path: /ready?status
              port: metrics
            periodSeconds: 3
            timeoutSeconds: 2
            failureThreshold: 2
          resources:
            requests:
              cpu: 500m
              memory: 512Mi
            limits:
              memory: 1Gi
          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities:
              drop: ["ALL"]
          volumeMounts:
            - name: data
              mountPath: /var/lib/balsa
            - name: start
              mountPath: /etc/balsa
            # The JVM extracts native libraries here.
            - name: tmp
              mountPath: /tmp
      volumes:
        - name: start
          configMap:
            name: balsa-start
        - name: tmp
          emptyDir: {}
  volumeClaimTemplates:
    - metadata:
        name: data
      spec:
        accessModes: ["ReadWriteOnce"]
        resources:
          requests:
            storage: 10Gi
