{{- define "balsa.fullname" -}}
{{- $name := .Values.fullnameOverride | default (contains "balsa" .Release.Name | ternary .Release.Name (printf "%s-balsa" .Release.Name)) -}}
{{- /* Kubernetes appends a hash of 11 characters for a label of at most 63. */ -}}
{{- $name | trunc 52 | trimSuffix "-" -}}
{{- end }}

{{- define "balsa.selector" -}}
app.kubernetes.io/name: balsa
app.kubernetes.io/instance: {{ .Release.Name | quote }}
{{- end }}

{{- /* The name, namespace and labels of an object: list ROOT SUFFIX [LABELS] */ -}}
{{- define "balsa.metadata" -}}
{{- $root := first . -}}
name: {{ include "balsa.fullname" $root }}{{ index . 1 }}
namespace: {{ $root.Release.Namespace | quote }}
labels:
  {{- include "balsa.selector" $root | nindent 2 }}
  app.kubernetes.io/version: {{ $root.Chart.AppVersion | quote }}
  app.kubernetes.io/managed-by: {{ $root.Release.Service }}
  {{- range slice . 2 | compact }}
  {{- toYaml . | nindent 2 }}
  {{- end }}
{{- end }}

{{- define "balsa.serviceHost" -}}
{{ include "balsa.fullname" . }}.{{ .Release.Namespace }}.svc.{{ .Values.clusterDomain }}
{{- end }}

{{- define "balsa.headlessHost" -}}
{{ include "balsa.fullname" . }}-headless.{{ .Release.Namespace }}.svc.{{ .Values.clusterDomain }}
{{- end }}

{{- define "balsa.scheme" -}}
{{ .Values.tls.client.enabled | ternary "https" "http" }}
{{- end }}

{{- define "balsa.authSecret" -}}
{{ .Values.auth.existingSecret | default (printf "%s-auth" (include "balsa.fullname" .)) }}
{{- end }}

{{- /* The Secret of a port: list ROOT client|peer */ -}}
{{- define "balsa.tlsSecret" -}}
{{- $root := first . -}}
{{ (get $root.Values.tls (last .)).existingSecret | default (printf "%s-%s-tls" (include "balsa.fullname" $root) (last .)) }}
{{- end }}

{{- define "balsa.backupClaim" -}}
{{ .Values.backup.existingClaim | default (printf "%s-backups" (include "balsa.fullname" .)) }}
{{- end }}

{{- /* The host names of a port's certificate, as a JSON array: list ROOT client|peer */ -}}
{{- define "balsa.dnsNames" -}}
{{- $root := first . -}}
{{- $name := include "balsa.fullname" $root -}}
{{- $headless := include "balsa.headlessHost" $root -}}
{{- $names := list $headless (printf "*.%s" $headless) -}}
{{- if eq (last .) "client" -}}
  {{- range list $name (printf "%s-headless" $name) (printf "*.%s-headless" $name) -}}
    {{- $names = concat $names (list . (printf "%s.%s" . $root.Release.Namespace) (printf "%s.%s.svc" . $root.Release.Namespace)) -}}
  {{- end -}}
  {{- $names = concat $names (list (include "balsa.serviceHost" $root) "localhost") $root.Values.tls.client.extraDnsNames -}}
{{- end -}}
{{ toJson $names }}
{{- end }}

{{- /* The ports whose certificates the chart provides, as a JSON array. */ -}}
{{- define "balsa.portsWithoutSecret" -}}
{{- $client := and .Values.tls.client.enabled (not .Values.tls.client.existingSecret) | ternary "client" "" -}}
{{ list $client (empty .Values.tls.peer.existingSecret | ternary "peer" "") | compact | toJson }}
{{- end }}

{{- /* Not empty if the pods need the claim of `backup`. */ -}}
{{- define "balsa.mountsBackups" -}}
{{- $saves := and .Values.backup.enabled (not .Values.backup.url) -}}
{{- $restoresFile := and .Values.restore.file (not .Values.restore.existingClaim) -}}
{{- if or $saves $restoresFile (hasPrefix "/backups/" .Values.restore.url) }}true{{ end -}}
{{- end }}

{{- /* The members' settings, as a JSON object. $(POD_NAME) is expanded by Kubernetes. */ -}}
{{- define "balsa.settings" -}}
{{- $pod := printf "$(POD_NAME).%s" (include "balsa.headlessHost" .) -}}
{{- $settings := dict
  "node.name" "$(POD_NAME)"
  "node.advertise_addr" (printf "%s:2380" $pod)
  "http.advertise_urls" (printf "%s://%s:2379" (include "balsa.scheme" .) $pod)
  "http.allowed_hosts" (printf "%s.%s" (include "balsa.fullname" .) .Release.Namespace | append (list (include "balsa.serviceHost" .)) | join ",")
  "metrics.listen_addr" "0.0.0.0:2381"
  "cluster.name" .Values.clusterName
  "peer_tls.cert_file" "/etc/balsa/peer/tls.crt"
  "peer_tls.key_file" "/etc/balsa/peer/tls.key"
  "peer_tls.trusted_ca_file" "/etc/balsa/peer/ca.crt" -}}
{{- if .Values.tls.client.enabled -}}
  {{- $_ := set $settings "tls.cert_file" "/etc/balsa/client/tls.crt" -}}
  {{- $_ := set $settings "tls.key_file" "/etc/balsa/client/tls.key" -}}
{{- end -}}
{{- if .Values.tls.client.requireCertificate -}}
  {{- $_ := set $settings "tls.trusted_ca_file" "/etc/balsa/client/ca.crt" -}}
  {{- $_ := set $settings "tls.client_cert_auth" true -}}
{{- end -}}
{{- if .Values.auth.enabled -}}
  {{- $_ := set $settings "auth.root_password_file" "/etc/balsa/auth/root-password" -}}
{{- end -}}
{{- if .Values.backup.enabled -}}
  {{- $_ := set $settings "backup.url" (.Values.backup.url | default (printf "/backups/%s" .Values.clusterName)) -}}
  {{- $_ := set $settings "backup.interval_secs" .Values.backup.intervalSeconds -}}
  {{- $_ := set $settings "backup.retention_secs" .Values.backup.retentionSeconds -}}
{{- end -}}
{{- if .Values.restore.url -}}
  {{- $_ := set $settings "restore.from" .Values.restore.url -}}
  {{- $_ := set $settings "restore.to" .Values.restore.to -}}
{{- else if .Values.restore.file -}}
  {{- $volume := empty .Values.restore.existingClaim | ternary "/backups" "/restore" -}}
  {{- $_ := set $settings "restore.from" (printf "%s/%s" $volume .Values.restore.file) -}}
{{- end -}}
{{- if .Values.backup.encryptionSecret -}}
  {{- $_ := set $settings "backup.key_file" "/etc/balsa/backup/key" -}}
  {{- $_ := set $settings "restore.key_file" "/etc/balsa/backup/key" -}}
{{- end -}}
{{- range $key, $value := .Values.settings -}}
  {{- if kindIs "map" $value -}}
    {{- /* What `--set settings.history.retention_secs=60` makes. */ -}}
    {{- range $name, $inner := $value -}}
      {{- $_ := set $settings (printf "%s.%s" $key $name) $inner -}}
    {{- end -}}
  {{- else if kindIs "invalid" $value -}}
    {{- $_ := unset $settings $key -}}
  {{- else -}}
    {{- $_ := set $settings $key $value -}}
  {{- end -}}
{{- end -}}
{{ toJson $settings }}
{{- end }}

{{- /* The image, volumes and settings of the member's container. It ends within `env`. */ -}}
{{- define "balsa.container" -}}
image: {{ printf "%s:%v" .Values.image.repository .Values.image.tag | quote }}
imagePullPolicy: {{ .Values.image.pullPolicy }}
resources: {{- toYaml .Values.resources | nindent 2 }}
securityContext: {{- toYaml .Values.containerSecurityContext | nindent 2 }}
terminationMessagePolicy: FallbackToLogsOnError
volumeMounts:
  - {name: data, mountPath: /var/lib/balsa}
  # The JVM extracts native libraries here.
  - {name: tmp, mountPath: /tmp}
  - {name: peer-tls, mountPath: /etc/balsa/peer, readOnly: true}
  {{- if .Values.tls.client.enabled }}
  - {name: client-tls, mountPath: /etc/balsa/client, readOnly: true}
  {{- end }}
  {{- if .Values.auth.enabled }}
  - {name: auth, mountPath: /etc/balsa/auth, readOnly: true}
  {{- end }}
  {{- if include "balsa.mountsBackups" . }}
  - {name: backups, mountPath: /backups}
  {{- end }}
  {{- if and .Values.restore.file .Values.restore.existingClaim }}
  - {name: restore, mountPath: /restore, readOnly: true}
  {{- end }}
  {{- if .Values.backup.encryptionSecret }}
  - {name: backup-key, mountPath: /etc/balsa/backup, readOnly: true}
  {{- end }}
  {{- with .Values.extraVolumeMounts }}
  {{- toYaml . | nindent 2 }}
  {{- end }}
{{- with .Values.backup.credentialsSecret }}
envFrom:
  - secretRef: {name: {{ . }}}
{{- end }}
env:
  - name: POD_NAME
    valueFrom:
      fieldRef: {fieldPath: metadata.name}
  {{- range $key, $value := include "balsa.settings" . | fromJson }}
  - name: BALSA_{{ $key | replace "." "_" | upper }}
    {{- /* JSON, because a large number would otherwise get an exponent. */}}
    value: {{ kindIs "string" $value | ternary $value (toJson $value) | quote }}
  {{- end }}
  {{- with .Values.extraEnvVars }}
  {{- toYaml . | nindent 2 }}
  {{- end }}
{{- end }}
