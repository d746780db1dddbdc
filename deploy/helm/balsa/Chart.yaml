apiVersion: v2
name: balsa
description: A strongly consistent, etcd-compatible key-value store
type: application
version: 0.2.0-SNAPSHOT
appVersion: 0.2.0-SNAPSHOT
kubeVersion: ">=1.27.0-0"
keywords: [etcd, key-value, raft, coordination]
