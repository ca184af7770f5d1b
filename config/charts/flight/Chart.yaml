apiVersion: v2
name: flight
description: The ApplicationSet for the Flight environments of one cluster
version: 1.2.0
