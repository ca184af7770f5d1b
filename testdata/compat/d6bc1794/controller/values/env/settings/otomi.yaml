spec: {version: v1.1.0}
