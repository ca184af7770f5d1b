package apps

import (
	"context"
	"errors"
	"fmt"

	"github.com/spf13/cobra"

	"github.com/kubectl-apl/kubectl-apl/internal/edit/appdiff"
	"github.com/kubectl-apl/kubectl-apl/plugin/cli"
)

// addAgainst adds the flags that compare two apps.
func (o *diffOptions) addAgainst(f cli.Flags) {
	complete := func(cmd *cobra.Command, _ []string, word string) ([]string, cobra.ShellCompDirective) {
		return o.completeApps(cmd, nil, word)
	}
	f.StringVar(&o.against, "against", "", "compare the objects of APP and the app `OTHER`")
	f.Complete("against", complete)
	f.StringVar(&o.app, "app", "", "with --against, an alternative to the `APP` argument")
	f.Complete("app", complete)
	f.Mark(cli.Rare, "app")
}

// runAgainst compares the objects of two apps.
func (o *diffOptions) runAgainst(ctx context.Context, names []string) error {
	if err := o.Excludes("against", "base", "manifests", "server-side", "merge-base", "fail-on", cli.HostsOfFlag, "helmfile"); err != nil {
		return err
	}
	if o.app != "" {
		names = append(names, o.app)
	}
	switch {
	case o.Format == cli.Markdown || o.Format == cli.FormatHTML:
		return fmt.Errorf("-o %s needs --base", o.Format)
	case len(names) != 1 || o.against == "":
		return errors.New("--against compares two apps; name one on each side, as in shop-staging --against shop-prod")
	}
	o.Streams.Busy(ctx, "rendering")
	found, err := o.findApps(ctx, names[0], o.against)
	if err != nil {
		return err
	}
	defer found.Close()
	compared, err := appdiff.Run(ctx, found.Apps, names[0], o.against)
	if err != nil {
		return err
	}
	for _, caveat := range compared.Caveats {
		o.Warn("%s", caveat)
	}
	return o.Finish(o.View().AppComparison(compared), compared, compared.Differs(), cli.Outcome{})
}
