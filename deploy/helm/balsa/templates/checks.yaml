{{- /* Rejects changes that would break a running cluster. `helm template` sees no cluster. */ -}}
{{- $name := include "balsa.fullname" . -}}
{{- $restores := or .Values.restore.file .Values.restore.url -}}
{{- $wanted := int .Values.replicaCount -}}
{{- with lookup "apps/v1" "StatefulSet" .Release.Namespace $name -}}
  {{- $running := int .spec.replicas -}}
  {{- if le (mul 2 $wanted) $running -}}
    {{- fail (printf "replicaCount: %d of %d members are no quorum. Scale down by two members at a time, and not below 3." $wanted $running) -}}
  {{- end -}}
  {{- $current := dig "metadata" "annotations" "balsa.io/cluster-name" $.Values.clusterName . -}}
  {{- if ne $current $.Values.clusterName -}}
    {{- fail (printf "clusterName: the running cluster is named %s, and cannot be renamed. To restore a backup, uninstall the release and delete its data volumes first." $current) -}}
  {{- end -}}
  {{- if and $restores (not (dig "metadata" "annotations" "balsa.io/restored" "" .)) -}}
    {{- fail "restore: a backup is restored into a new cluster. Uninstall the release and delete its data volumes first." -}}
  {{- end -}}
{{- end -}}
{{- if and .Values.tls.client.requireCertificate (not .Values.tls.client.enabled) -}}
  {{- fail "tls.client.requireCertificate needs tls.client.enabled=true." -}}
{{- end -}}
{{- if and .Values.auth.enabled (not .Values.tls.client.enabled) (not .Values.auth.allowPlaintext) -}}
  {{- fail "auth.enabled without tls.client.enabled sends passwords in plaintext. Enable TLS, or set auth.allowPlaintext=true if the network encrypts the traffic." -}}
{{- end -}}
{{- if and .Values.restore.file .Values.restore.url -}}
  {{- fail "restore: set either restore.url or restore.file." -}}
{{- end -}}
{{- if and $restores (eq .Values.clusterName "balsa") -}}
  {{- fail "restore: a restored cluster needs a new name. Set clusterName, for example to restored-1." -}}
{{- end -}}
