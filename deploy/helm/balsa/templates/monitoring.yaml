{{- if .Values.metrics.serviceMonitor.enabled }}
apiVersion: monitoring.coreos.com/v1
kind: ServiceMonitor
metadata: {{- include "balsa.metadata" (list . "" .Values.metrics.serviceMonitor.labels) | nindent 2 }}
spec:
  selector:
    matchLabels: {{- include "balsa.selector" . | nindent 6 }}
  endpoints:
    # Only the headless Service has this port, and it also lists members that are not ready.
    - port: metrics
      interval: {{ .Values.metrics.serviceMonitor.interval }}
      # The rules expect one job per cluster, with "balsa" in its name.
      relabelings:
        - action: replace
          targetLabel: job
          replacement: balsa/{{ .Release.Namespace }}/{{ include "balsa.fullname" . }}
        - action: replace
          targetLabel: instance
          sourceLabels: [__meta_kubernetes_pod_name]
{{- end }}
{{- if .Values.metrics.prometheusRule.enabled }}
---
apiVersion: monitoring.coreos.com/v1
kind: PrometheusRule
metadata: {{- include "balsa.metadata" (list . "" .Values.metrics.prometheusRule.labels) | nindent 2 }}
spec: {{- .Files.Get "files/alerts.yaml" | nindent 2 }}
{{- end }}
