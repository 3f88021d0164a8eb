apiVersion: v2
name: lyceum
description: A learning management system with an AI tutor.
type: application
# Both are the version in package.json.
version: 0.5.0
appVersion: 0.5.0
kubeVersion: ">=1.31.0-0"
