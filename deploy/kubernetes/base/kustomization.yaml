# A three-member cluster:
#
#     kubectl apply -k deploy/kubernetes/base
#
# Any setting of docs/operate/configuration.md can be added to balsa-settings.
apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
resources:
  - services.yaml
  - statefulset.yaml
  - disruption.yaml
configMapGenerator:
  - name: balsa-start
    files:
      - start.sh
  - name: balsa-settings
    literals:
      - BALSA_CLUSTER_NAME=kubernetes
      - BALSA_LOGGING_FORMAT=json
      - BALSA_METRICS_LISTEN_ADDR=0.0.0.0:2381
labels:
  - pairs:
      app.kubernetes.io/name: balsa
    includeSelectors: true
    includeTemplates: true
