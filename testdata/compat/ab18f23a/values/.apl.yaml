recording: cluster-facts
