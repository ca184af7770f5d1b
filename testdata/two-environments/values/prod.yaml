# One pod for each zone.
replicas: 3
