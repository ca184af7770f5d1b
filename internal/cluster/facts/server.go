package facts

import (
	"context"
	"slices"
	"strings"

	"github.com/kubectl-apl/kubectl-apl/internal/kube/dryrun"
	"github.com/kubectl-apl/kubectl-apl/internal/model/kubefields"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

// Server returns a server that also knows the CRDs of the cluster. Those of a request win, since a sync applies them. If
// isLocal is true, the objects are for this cluster, and it refuses a kind that the cluster does not serve.
func (c Cluster) Server(inner dryrun.Server, isLocal bool) dryrun.Server {
	return &server{Server: inner, cluster: c, isLocal: isLocal, known: dryrun.Chain(c.Definitions...)}
}

type server struct {
	dryrun.Server
	cluster Cluster
	isLocal bool
	known   dryrun.Definitions
}

// DryRun implements dryrun.Server.
func (s *server) DryRun(ctx context.Context, request dryrun.Request) dryrun.Result {
	request.IsArgoCDKnown = s.cluster.ArgoVersion().IsKnown()
	return s.cluster.withoutNewFields(request, s.withClusterAPIs(ctx, request))
}

func (s *server) withClusterAPIs(ctx context.Context, request dryrun.Request) dryrun.Result {
	if s.cluster.Definitions == nil && s.cluster.Served == nil {
		return s.Server.DryRun(ctx, request)
	}
	definitions := s.known
	if request.Definitions != nil {
		definitions = dryrun.Chain(request.Definitions.Find, s.known.Find)
	}
	request.Definitions = definitions
	result := s.Server.DryRun(ctx, request)
	version, kind := kubefields.NestedString(request.Object, "apiVersion"), kubefields.NestedString(request.Object, "kind")
	group, _, _ := strings.Cut(version, "/")
	mayBeServed := !s.isLocal || s.cluster.Served == nil || slices.Contains(s.cluster.Served, version+"/"+kind)
	if mayBeServed || result.Refused() || len(definitions.Find(ctx, group, kind)) > 0 {
		return result
	}
	problem := dryrun.Problem{
		At: values.Path{}.Key("apiVersion"), Message: "the cluster does not serve this kind in this version, and no app has its CRD",
		Next: "check kubectl api-resources, and record the cluster again if it has changed",
	}
	if request.MayLackKind {
		problem.Type = dryrun.Conditional
		problem.Condition = "until something installs its CRD"
	}
	return dryrun.Result{Problems: []dryrun.Problem{problem}}
}
