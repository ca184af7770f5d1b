# Managed values, written by kubectl apl from platform version v1.0.0.
# Do not edit: put overrides in values.custom.yaml beside this file.
# inputs: settings 6297c170edc87eb4
# sha256 of the rest: 84dac4553490cb8621557276848a15330f4d16ee496d2d5932b4bd47fc81cf82
replicas: 4
