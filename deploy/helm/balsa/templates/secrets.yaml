{{- /* What the chart generates is read back from the cluster, so that an upgrade keeps it. */ -}}
{{- if and .Values.auth.enabled (not .Values.auth.existingSecret) }}
{{- $key := .Values.auth.existingSecretPasswordKey }}
{{- $current := lookup "v1" "Secret" .Release.Namespace (include "balsa.authSecret" .) | dig "data" $key "" | b64dec }}
apiVersion: v1
kind: Secret
metadata:
  {{- include "balsa.metadata" (list . "-auth") | nindent 2 }}
  annotations: {helm.sh/resource-policy: keep}
data:
  {{ $key }}: {{ coalesce .Values.auth.rootPassword $current (randAlphaNum 32) | b64enc }}
{{- end }}
{{- if not .Values.tls.certManager.enabled }}
{{- range $port := include "balsa.portsWithoutSecret" . | fromJsonArray }}
{{- $secret := include "balsa.tlsSecret" (list $ $port) }}
{{- $names := include "balsa.dnsNames" (list $ $port) }}
{{- $authority := (lookup "v1" "Secret" $.Release.Namespace (printf "%s-%s-ca" (include "balsa.fullname" $) $port)).data }}
{{- $current := lookup "v1" "Secret" $.Release.Namespace $secret }}
{{- $ca := "" }}
{{- if $authority }}
{{- $ca = buildCustomCert (get $authority "tls.crt") (get $authority "tls.key") }}
{{- else }}
{{- $ca = genCAWithKey (printf "%s %s CA" (include "balsa.fullname" $) $port) 7300 (genPrivateKey "ecdsa") }}
{{- end }}
---
apiVersion: v1
kind: Secret
type: kubernetes.io/tls
metadata:
  {{- include "balsa.metadata" (list $ (printf "-%s-ca" $port)) | nindent 2 }}
  annotations: {helm.sh/resource-policy: keep}
data:
  tls.crt: {{ b64enc $ca.Cert }}
  tls.key: {{ b64enc $ca.Key }}
---
apiVersion: v1
kind: Secret
type: kubernetes.io/tls
metadata:
  {{- include "balsa.metadata" (list $ (printf "-%s-tls" $port)) | nindent 2 }}
  annotations:
    balsa.io/dns-names: {{ quote $names }}
data:
  {{- if and $authority (eq $names (dig "metadata" "annotations" "balsa.io/dns-names" "" $current)) }}
  {{- toYaml $current.data | nindent 2 }}
  {{- else }}
  {{- $certificate := genSignedCertWithKey (include "balsa.fullname" $) (list "127.0.0.1") (fromJsonArray $names) 3650 $ca (genPrivateKey "ecdsa") }}
  ca.crt: {{ b64enc $ca.Cert }}
  tls.crt: {{ b64enc $certificate.Cert }}
  tls.key: {{ b64enc $certificate.Key }}
  {{- end }}
{{- end }}
{{- end }}
