# Custom values: they win over values.managed.yaml. Yours to edit; kubectl apl leaves them alone.
