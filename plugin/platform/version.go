package platform

import (
	"context"
	"runtime"
	"runtime/debug"

	"github.com/spf13/cobra"

	"github.com/kubectl-apl/kubectl-apl/internal/model/helmversion"
	"github.com/kubectl-apl/kubectl-apl/internal/report"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
	"github.com/kubectl-apl/kubectl-apl/plugin/cli"
)

// versionInfo describes the build of the plugin.
type versionInfo struct {
	// APIVersion is always `kubectl-apl/v1`.
	APIVersion string `json:"apiVersion"`
	// Kind is always `Version`.
	Kind string `json:"kind"`
	// Version is the version of the plugin.
	Version string `json:"version"`
	// Commit is the commit that the plugin was built from. It is omitted after `go install MODULE@VERSION`.
	Commit string `json:"commit,omitempty"`
	// CommitTime is the time of the commit that the plugin was built from. It is omitted after `go install MODULE@VERSION`.
	CommitTime string `json:"commitTime,omitempty"`
	// Modified is true if the plugin was built from a working tree with uncommitted changes.
	Modified bool `json:"modified,omitempty"`
	// Go is the version of Go that the plugin was built with.
	Go string `json:"go"`
	// Platform is the operating system and the architecture, such as `linux/amd64`.
	Platform string `json:"platform"`
	// Helm is the version of the Helm 3 library, which determines how values are interpreted.
	Helm string `json:"helm"`
	// Helm4 is the version of the Helm 4 library.
	Helm4 string `json:"helm4"`
	// ClientGo is the version of the client-go library.
	ClientGo string `json:"clientGo"`
}

// NewCmdVersion returns the command kubectl apl version. It works offline.
func NewCmdVersion(streams cli.Streams, env cli.Env) *cobra.Command {
	c := cli.NewCommand(streams, env, nil)
	run := func(context.Context, []string) error {
		about := newVersionInfo(env.Version, env.Build)
		return c.Finish(&report.Report{Groups: []report.Group{about.table()}}, about, false, cli.Outcome{})
	}
	c.Define(run, &cobra.Command{
		Use:   "version",
		Short: "Print the versions of the plugin and its libraries",
		Long:  `Prints the plugin's version, and the Helm versions that it renders charts with.`,
		Example: `  # Print all versions
  kubectl apl version

  # Print only the plugin's version, for a script
  kubectl apl version -o json | jq -r .version`,
		Args: cli.ExactArgs(),
	}).Output("text", "json", "yaml")
	return c.Cmd
}

// newVersionInfo extracts the versions from the build information, which can be nil.
func newVersionInfo(version string, info *debug.BuildInfo) versionInfo {
	about := versionInfo{
		APIVersion: finding.APIVersion, Kind: "Version", Version: version,
		Go: runtime.Version(), Platform: runtime.GOOS + "/" + runtime.GOARCH, Helm: unknownVersion, ClientGo: unknownVersion,
		Helm4: helmversion.V4.Version(),
	}
	if info == nil {
		return about
	}
	for _, setting := range info.Settings {
		switch setting.Key {
		case "vcs.revision":
			about.Commit = setting.Value
		case "vcs.time":
			about.CommitTime = setting.Value
		case "vcs.modified":
			about.Modified = setting.Value == "true"
		}
	}
	for _, module := range info.Deps {
		switch module.Path {
		case "helm.sh/helm/v3":
			about.Helm = module.Version
		case "k8s.io/client-go":
			about.ClientGo = module.Version
		}
	}
	return about
}

const unknownVersion = "unknown"

func (v versionInfo) table() (g report.Group) {
	g.Row("Version:", v.Version)
	if v.Modified {
		v.CommitTime += ", modified"
	}
	if v.Commit != "" {
		g.Row("Commit:", v.Commit+" of "+v.CommitTime)
	}
	g.Row("Go:", v.Go+" "+v.Platform)
	g.Row("Helm:", v.Helm)
	g.Row("Helm 4:", v.Helm4)
	g.Row("client-go:", v.ClientGo)
	return g
}
