apiVersion: v2
name: vedette
description: A sharded, replicated Redis-compatible database with automatic failover
type: application
version: 0.11.0
appVersion: 0.11.0
kubeVersion: ">=1.25.0-0"
