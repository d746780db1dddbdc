{{- if .Values.tls.certManager.enabled }}
{{- $name := include "balsa.fullname" . }}
apiVersion: cert-manager.io/v1
kind: Issuer
metadata: {{- include "balsa.metadata" (list . "-self-signed") | nindent 2 }}
spec:
  selfSigned: {}
{{- range $port := include "balsa.portsWithoutSecret" . | fromJsonArray }}
{{- $issuer := dict "name" (printf "%s-%s-ca" $name $port) }}
{{- /* Anyone with a certificate from the peers' CA can act as a member, so it is never shared. */}}
{{- if and (eq $port "client") $.Values.tls.certManager.issuerRef }}
{{- $issuer = $.Values.tls.certManager.issuerRef }}
{{- else }}
---
apiVersion: cert-manager.io/v1
kind: Certificate
metadata: {{- include "balsa.metadata" (list $ (printf "-%s-ca" $port)) | nindent 2 }}
spec:
  isCA: true
  commonName: {{ $issuer.name }}
  secretName: {{ $issuer.name }}
  duration: 175200h
  privateKey: {algorithm: ECDSA, rotationPolicy: Never}
  issuerRef: {name: {{ $name }}-self-signed}
---
apiVersion: cert-manager.io/v1
kind: Issuer
metadata: {{- include "balsa.metadata" (list $ (printf "-%s-ca" $port)) | nindent 2 }}
spec:
  ca: {secretName: {{ $issuer.name }}}
{{- end }}
---
apiVersion: cert-manager.io/v1
kind: Certificate
metadata: {{- include "balsa.metadata" (list $ (printf "-%s-tls" $port)) | nindent 2 }}
spec:
  commonName: {{ $name }}
  secretName: {{ include "balsa.tlsSecret" (list $ $port) }}
  dnsNames: {{ include "balsa.dnsNames" (list $ $port) }}
  usages: [digital signature, server auth, client auth]
  privateKey: {algorithm: ECDSA}
  issuerRef: {{ toJson $issuer }}
{{- end }}
{{- end }}
