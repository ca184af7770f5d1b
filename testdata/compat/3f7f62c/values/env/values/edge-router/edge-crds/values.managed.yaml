# Managed values, written by kubectl apl from platform version v6.2.0.
# Do not edit: put overrides in values.custom.yaml beside this file.
# inputs: settings 1622eea8adc7d483, release ddd90018a01fb2d7
# sha256 of the rest: ca3d163bab055381827226140568f3bef7eaac187cebd76878e0b63e9e442356
{}
