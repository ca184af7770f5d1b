// Package cluster is a Kubernetes client for Applications, Helm releases and other objects. It also reads the
// configuration of Argo CD, the state of apl-operator and the capabilities of the API server. The caller supplies the
// *rest.Config.
//
// Reading objects requires only the get and list verbs, and Watch also requires watch. Every request has a timeout and
// is canceled with its context.
//
// Applications are parsed with the code that reads -f. cli-runtime's resource.Builder would hold the list twice, and would
// change numbers in valuesObject, such as 1.0 and 9007199254740993.0. The package calls the discovery API itself, because
// client-go's REST mapper takes no context, and reports an unreachable API group as not served.
package cluster
