spec: {version: v1}
