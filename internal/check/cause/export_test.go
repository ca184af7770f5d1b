package cause

// Renders counts the renders of charts that have CRDs.
func (r *Repo) Renders() int { return len(r.renders) }
