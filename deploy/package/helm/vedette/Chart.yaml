apiVersion: v2
name: vedette
description: A sharded, replicated Redis-compatible database with automatic failover
type: application
version: 0.1.0-SNAPSHOT
appVersion: 0.1.0-SNAPSHOT
kubeVersion: ">=1.25.0-0"
