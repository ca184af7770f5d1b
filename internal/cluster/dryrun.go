package cluster

// DryRun is a dry-run mode, as in kubectl's --dry-run flag.
type DryRun string

// The dry-run modes.
const (
	// DryRunNone performs the writes.
	DryRunNone DryRun = "none"
	// DryRunClient sends no write requests.
	DryRunClient DryRun = "client"
	// DryRunServer makes the server validate each write without persisting it.
	DryRunServer DryRun = "server"
)
