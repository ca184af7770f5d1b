package cli

import (
	"errors"
	"path/filepath"
	"slices"
	"strings"

	"github.com/kubectl-apl/kubectl-apl/internal/move/environments"
)

// dirList is a string flag that can be repeated. An empty value clears it.
type dirList []string

func (l *dirList) Type() string { return "string" }

func (l *dirList) String() string { return strings.Join(*l, ",") }

func (l *dirList) Set(dir string) error {
	if dir == "" {
		*l = nil
		return nil
	}
	isListed := slices.ContainsFunc(*l, func(other string) bool { return filepath.Clean(other) == filepath.Clean(dir) })
	if !isListed {
		*l = append(*l, dir)
	}
	return nil
}

// Environments adds the flags --apps, --tenants and --defaults, and binds them to the fields of in.
func (f Flags) Environments(in *environments.Inputs) {
	f.Dir(&in.Apps, "apps", "an app's repository with cicd.yaml, or a folder of such repositories")
	f.Var((*dirList)(&in.Tenants), "tenants", "a tenants repository, for Flight environments; repeatable")
	_ = f.Cmd.MarkFlagDirname("tenants")
	f.StringVar(&in.Defaults, "defaults", "", "the cluster's cluster-defaults.yaml")
	f.Mark(FromInputs, "apps", "tenants", "defaults")
}

// ReadFleet reads the environments. It returns an error if the inputs name no repo.
func ReadFleet(in environments.Inputs) (*environments.Fleet, error) {
	hasRepos := in.Apps != "" || len(in.Tenants) > 0
	if in.Defaults == "" || !hasRepos {
		return nil, errors.New("this command needs --defaults FILE, and also --apps DIR or --tenants DIR; pass them, or set them under inputs in .apl.yaml")
	}
	return environments.Read(in)
}
