# For the failover scenario (scripts/k8s_failover.sh): three pods with fixed ids, which it bootstraps
# and adds through the admin API. To run a cluster, use the Helm chart in deploy/helm.
apiVersion: v1
kind: Service
metadata:
  name: balsa-members
spec:
  clusterIP: None
  publishNotReadyAddresses: true
  selector: {app.kubernetes.io/name: balsa}
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: balsa
spec:
  serviceName: balsa-members
  replicas: 3
  podManagementPolicy: Parallel
  selector:
    matchLabels: {app.kubernetes.io/name: balsa}
  template:
    metadata:
      labels: {app.kubernetes.io/name: balsa}
    spec:
      terminationGracePeriodSeconds: 45
      enableServiceLinks: false
      securityContext:
        runAsNonRoot: true
        fsGroup: 10001
        seccompProfile: {type: RuntimeDefault}
      containers:
        - name: balsa
          image: balsa:local
          command:
            - /bin/sh
            - -c
            - |
              export BALSA_NODE_NODE_ID=$((${HOSTNAME##*-} + 1))
              export BALSA_NODE_ADVERTISE_ADDR="$HOSTNAME.balsa-members:2380"
              if [ "$BALSA_NODE_NODE_ID" != 1 ]; then
                export BALSA_CLUSTER_JOIN=true BALSA_CLUSTER_PEERS=1=balsa-0.balsa-members:2380
              fi
              exec balsa serve
          env:
            - {name: BALSA_CLUSTER_NAME, value: openraft-kv}
            - {name: BALSA_RAFT_HEARTBEAT_INTERVAL_MS, value: "500"}
            - {name: BALSA_RAFT_ELECTION_TIMEOUT_MS, value: "1500"}
            - {name: BALSA_RAFT_ELECTION_TIMEOUT_MAX_MS, value: "3000"}
            - {name: BALSA_SNAPSHOT_CHECKPOINT_INTERVAL_SECS, value: "0"}
            - {name: BALSA_SNAPSHOT_ENTRIES_MAX, value: "0"}
            - {name: BALSA_SNAPSHOT_BYTES_MAX, value: "0"}
          resources:
            requests: {cpu: 100m}
            limits: {memory: 512Mi}
          securityContext:
            allowPrivilegeEscalation: false
            capabilities: {drop: [ALL]}
          volumeMounts:
            - {name: data, mountPath: /var/lib/balsa}
  volumeClaimTemplates:
    - metadata:
        name: data
      spec:
        accessModes: [ReadWriteOnce]
        resources:
          requests: {storage: 1Gi}
