package cli

import (
	"cmp"
	"context"
	"fmt"
	"os"

	"github.com/kubectl-apl/kubectl-apl/internal/model/kubefields"
	"github.com/kubectl-apl/kubectl-apl/internal/valuesrepo/helmfileinput"
	"github.com/kubectl-apl/kubectl-apl/pkg/layout"
)

// flagValue returns the value of a flag, or "" if the command does not have it.
func (c *Command) flagValue(name string) string {
	if f := c.Cmd.Flag(name); f != nil {
		return f.Value.String()
	}
	return ""
}

// Checkout returns the checkout in a folder. It is cached, so that its warnings are not repeated.
func (c *Command) Checkout(dir string) *chartCheckout {
	if c.checkouts[dir] == nil {
		c.checkouts[dir] = newChartCheckout(dir, c.ConfigDir(), c.Warn)
	}
	return c.checkouts[dir]
}

// checkoutAt returns a function that takes a git revision, and returns a folder with the files that the checkout in dir
// has at that revision. That function returns "" if the checkout lacks the revision.
func (c *Command) checkoutAt(dir string) func(ctx context.Context, revision string) string {
	checkout := c.Checkout(dir)
	// This store fetches only from the checkout, so --offline does not apply. The error is ignored, because
	// store fails only for an invalid charts folder, and no charts folder is set here.
	store, _ := (&ChartFlags{cache: c.flagValue("charts-cache"), Fetch: true}).Store()
	return func(ctx context.Context, revision string) string { return checkout.at(ctx, revision, store) }
}

// platformVersion returns --revision, or the version in the settings, or "".
func (c *Command) platformVersion() string {
	settings, _ := helmfileinput.Read(os.DirFS(c.ConfigDir()), layout.SettingsFile) // errors are reported elsewhere
	return cmp.Or(c.flagValue("revision"), kubefields.NestedString(settings, "spec", "version"))
}

// platformCheckout returns a folder with apl-core at the platform's version. If the version is unknown, it returns dir.
func (c *Command) platformCheckout(ctx context.Context, dir string) (string, error) {
	version := c.platformVersion()
	if version == "" {
		return dir, nil
	}
	found := c.checkoutAt(dir)(ctx, version)
	if found == "" {
		return "", fmt.Errorf("the checkout %s lacks the platform's version %s; run git fetch --tags there, or use a checkout of that version", dir, version)
	}
	return found, nil
}

// warnIfManagedIsStale warns if the checkout in --charts is not at the platform's version. The values in --managed are
// then probably stale too, because users usually generate them by running helmfile in that checkout.
func (c *Command) warnIfManagedIsStale(ctx context.Context) {
	dir, version := c.flagValue("charts"), c.platformVersion()
	if dir == "" || version == "" || !c.Has("managed") {
		return
	}
	if problem := c.Checkout(dir).compare(ctx, version).problem; problem != "" {
		c.Warn("%s; if --managed was written there, write it again at %s", problem, version)
	}
}
