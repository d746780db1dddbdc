{{- $name := include "balsa.fullname" . -}}
apiVersion: apps/v1
kind: StatefulSet
metadata:
  {{- include "balsa.metadata" (list . "") | nindent 2 }}
  annotations:
    balsa.io/cluster-name: {{ .Values.clusterName | quote }}
    {{- if or .Values.restore.file .Values.restore.url }}
    balsa.io/restored: "true"
    {{- end }}
spec:
  serviceName: {{ $name }}-headless
  replicas: {{ .Values.replicaCount }}
  # No member becomes ready without a quorum.
  podManagementPolicy: Parallel
  selector:
    matchLabels: {{- include "balsa.selector" . | nindent 6 }}
  template:
    metadata:
      labels:
        {{- include "balsa.selector" . | nindent 8 }}
        {{- with .Values.podLabels }}
        {{- toYaml . | nindent 8 }}
        {{- end }}
      {{- $annotations := deepCopy .Values.podAnnotations }}
      {{- if .Values.auth.rootPassword }}
      {{- /* Too short to verify a guessed password with. */}}
      {{- $_ := set $annotations "balsa.io/root-password-checksum" (sha256sum .Values.auth.rootPassword | trunc 4) }}
      {{- end }}
      {{- with $annotations }}
      annotations: {{- toYaml . | nindent 8 }}
      {{- end }}
    spec:
      # On SIGTERM, a member transfers leadership and drains its requests.
      terminationGracePeriodSeconds: 45
      enableServiceLinks: false
      automountServiceAccountToken: false
      securityContext: {{- toYaml .Values.podSecurityContext | nindent 8 }}
      {{- range $key := list "imagePullSecrets" "nodeSelector" "tolerations" "affinity" "priorityClassName" "serviceAccountName" }}
      {{- with get $.Values $key }}
      {{ $key }}: {{- toYaml . | nindent 8 }}
      {{- end }}
      {{- end }}
      topologySpreadConstraints:
        {{- range $key, $rule := .Values.topologySpread }}
        - topologyKey: {{ $key }}
          whenUnsatisfiable: {{ $rule }}
          maxSkew: 1
          labelSelector:
            matchLabels: {{- include "balsa.selector" $ | nindent 14 }}
        {{- end }}
      containers:
        - name: balsa
          args: [serve, --join, "{{ include "balsa.headlessHost" . }}:2380"]
          {{- include "balsa.container" . | nindent 10 }}
            # Not in the pod template, so that scaling restarts no member.
            - name: BALSA_CLUSTER_EXPECTED_VOTERS
              valueFrom:
                configMapKeyRef: {name: {{ $name }}, key: replicas}
          ports:
            - {name: client, containerPort: 2379}
            - {name: peer, containerPort: 2380}
            # Metrics and probes, in plaintext even if the client port requires certificates.
            - {name: metrics, containerPort: 2381}
          # A member without data opens this port only when it has a cluster.
          startupProbe:
            httpGet: {path: /livez, port: metrics}
            periodSeconds: 2
            timeoutSeconds: 2
            failureThreshold: 900
          # The process and its disk. A member that waits for a quorum is not restarted.
          livenessProbe:
            httpGet: {path: /livez, port: metrics}
            periodSeconds: 10
            timeoutSeconds: 5
            failureThreshold: 6
          # It can serve a linearizable read, and votes: the disruption budget must not count a learner.
          readinessProbe:
            httpGet: {path: /readyz, port: metrics}
            periodSeconds: 3
            timeoutSeconds: 2
            failureThreshold: 2
      volumes:
        - name: tmp
          emptyDir: {}
        - name: peer-tls
          secret: {secretName: {{ include "balsa.tlsSecret" (list . "peer") }}}
        {{- if .Values.tls.client.enabled }}
        - name: client-tls
          secret: {secretName: {{ include "balsa.tlsSecret" (list . "client") }}}
        {{- end }}
        {{- if .Values.auth.enabled }}
        - name: auth
          secret:
            secretName: {{ include "balsa.authSecret" . }}
            items: [{key: {{ .Values.auth.existingSecretPasswordKey | quote }}, path: root-password}]
        {{- end }}
        {{- if include "balsa.mountsBackups" . }}
        - name: backups
          persistentVolumeClaim: {claimName: {{ include "balsa.backupClaim" . }}}
        {{- end }}
        {{- if and .Values.restore.file .Values.restore.existingClaim }}
        - name: restore
          persistentVolumeClaim: {claimName: {{ .Values.restore.existingClaim }}}
        {{- end }}
        {{- with .Values.backup.encryptionSecret }}
        - name: backup-key
          secret: {secretName: {{ . }}}
        {{- end }}
        {{- with .Values.extraVolumes }}
        {{- toYaml . | nindent 8 }}
        {{- end }}
  volumeClaimTemplates:
    - metadata:
        name: data
      spec:
        accessModes: [ReadWriteOnce]
        {{- with .Values.persistence.storageClass }}
        storageClassName: {{ . }}
        {{- end }}
        resources:
          requests: {storage: {{ .Values.persistence.size }}}
---
apiVersion: v1
kind: ConfigMap
metadata: {{- include "balsa.metadata" (list . "") | nindent 2 }}
data:
  replicas: {{ .Values.replicaCount | quote }}
