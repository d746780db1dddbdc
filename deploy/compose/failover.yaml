# Overrides compose.yaml for the failover scenario (scripts/compose_failover.sh): the cluster is
# bootstrapped and extended through the admin API, with that scenario's timeouts.

x-environment: &environment
  BALSA_CLUSTER_NAME: openraft-kv
  # An empty value counts as unset.
  BALSA_CLUSTER_EXPECTED_VOTERS: ""
  BALSA_CLUSTER_BOOTSTRAP: "false"
  BALSA_RAFT_HEARTBEAT_INTERVAL_MS: "500"
  BALSA_RAFT_ELECTION_TIMEOUT_MS: "1500"
  BALSA_RAFT_ELECTION_TIMEOUT_MAX_MS: "3000"
  BALSA_SNAPSHOT_CHECKPOINT_INTERVAL_SECS: "0"
  BALSA_SNAPSHOT_ENTRIES_MAX: "0"
  BALSA_SNAPSHOT_BYTES_MAX: "0"

services:
  node-0:
    environment:
      <<: *environment
      BALSA_CLUSTER_PEERS: ""
  node-1:
    environment:
      <<: *environment
      BALSA_CLUSTER_JOIN: "true"
      BALSA_CLUSTER_PEERS: 1=node-0:2380
  node-2:
    environment:
      <<: *environment
      BALSA_CLUSTER_JOIN: "true"
      BALSA_CLUSTER_PEERS: 1=node-0:2380
