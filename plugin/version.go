package plugin

import (
	"fmt"
	"runtime"
	"runtime/debug"
	"slices"
	"strings"

	"github.com/spf13/cobra"

	"github.com/kubectl-apl/kubectl-apl/plugin/printer"
)

// versionInfo tells of the binary what decides on what it does.
type versionInfo struct {
	APIVersion string `json:"apiVersion"`
	Kind       string `json:"kind"`
	Version    string `json:"version"`
	// Commit and CommitTime are missing where the binary was built from a module that was downloaded, as go install MODULE@VERSION does.
	Commit     string `json:"commit,omitempty"`
	CommitTime string `json:"commitTime,omitempty"`
	// Modified tells that the work tree had changes that were not committed.
	Modified bool   `json:"modified,omitempty"`
	Go       string `json:"go"`
	Platform string `json:"platform"`
	// Helm is the version of Helm's library, which decides on what values mean.
	Helm     string `json:"helm"`
	ClientGo string `json:"clientGo"`
}

// NewCmdVersion returns the command kubectl apl version. It asks no cluster.
func NewCmdVersion(streams Streams, env Env) *cobra.Command {
	output := string(printer.Text)
	formats := []string{string(printer.Text), string(printer.JSON), string(printer.YAML)}
	cmd := &cobra.Command{
		Use:   "version [-o FORMAT]",
		Short: "Print the versions of the plugin and its libraries",
		Long: `Prints the version of this plugin, the commit that it was built from, and the versions of the libraries that decide on what it does:
Helm's says what values mean, and a proof holds for that version of Helm. No cluster is asked.`,
		Example: `  # What the plugin is, and what it judges by
  kubectl apl version

  # The version alone, for a script
  kubectl apl version -o json | jq -r .version`,
		Args:              noArguments,
		ValidArgsFunction: cobra.NoFileCompletions,
		RunE: func(*cobra.Command, []string) error {
			if !slices.Contains(formats, output) {
				return fmt.Errorf("-o %q: use one of %s", output, strings.Join(formats, ", "))
			}
			about := aboutBinary(env.Version, env.Build)
			if output != string(printer.Text) {
				return printer.Data(streams.Out, printer.Format(output), about)
			}
			_, err := fmt.Fprint(streams.Out, about.text())
			return err
		},
	}
	cmd.Flags().StringVarP(&output, "output", "o", output, "how to print it: "+strings.Join(formats, ", "))
	_ = cmd.RegisterFlagCompletionFunc("output", cobra.FixedCompletions(formats, cobra.ShellCompDirectiveNoFileComp)) // fails for an unknown flag only
	return cmd
}

// aboutBinary gathers what the linker wrote into the binary; info may be nil.
func aboutBinary(version string, info *debug.BuildInfo) versionInfo {
	about := versionInfo{
		APIVersion: "kubectl-apl/v1", Kind: "Version", Version: version,
		Go: runtime.Version(), Platform: runtime.GOOS + "/" + runtime.GOARCH, Helm: unknownVersion, ClientGo: unknownVersion,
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

// text prints a line for each fact.
func (v versionInfo) text() string {
	var b strings.Builder
	line := func(name, value string) { fmt.Fprintf(&b, "%-11s%s\n", name+":", value) }
	line("Version", v.Version)
	if v.Commit != "" {
		commit := v.Commit + " of " + v.CommitTime
		if v.Modified {
			commit += ", with changes that were not committed"
		}
		line("Commit", commit)
	}
	line("Go", v.Go+" "+v.Platform)
	line("Helm", v.Helm)
	line("client-go", v.ClientGo)
	return b.String()
}
