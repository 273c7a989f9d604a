apiVersion: v2
name: dchat
description: A team chat that keeps working while machines fail
type: application
version: 0.13.0
appVersion: 0.13.0
# For preStop.sleep.
kubeVersion: ">=1.30.0-0"
