# Managed values, written by kubectl apl from platform version v1.0.0.
# Do not edit: put overrides in values.custom.yaml beside this file.
# inputs: settings 6297c170edc87eb4
# sha256 of the rest: e3e28ba0ad9ff6f4205af6251eb1639148ee162e2552b6819b251d59235d92dd
replicas: 2
