# For the failover scenario (scripts/k8s_failover.sh): the cluster is bootstrapped and extended
# through the admin API, with that scenario's timeouts.
apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
resources:
  - ../base
configMapGenerator:
  - name: balsa-settings
    behavior: merge
    literals:
      - BALSA_CLUSTER_NAME=openraft-kv
      - BALSA_RAFT_HEARTBEAT_INTERVAL_MS=500
      - BALSA_RAFT_ELECTION_TIMEOUT_MS=1500
      - BALSA_RAFT_ELECTION_TIMEOUT_MAX_MS=3000
      - BALSA_SNAPSHOT_CHECKPOINT_INTERVAL_SECS=0
      - BALSA_SNAPSHOT_ENTRIES_MAX=0
      - BALSA_SNAPSHOT_BYTES_MAX=0
patches:
  - target:
      kind: StatefulSet
      name: balsa
    patch: |
      - op: replace
        path: /spec/template/spec/containers/0/env/2
        value:
          name: BOOTSTRAP
          value: request
