package environments

// readDefaults reads cluster-defaults.yaml, which is also a values file of the charts in config/charts.
func (f *Fleet) readDefaults(root node) {
	f.defaults, f.validator = readBlock(root.key("defaultChart"), levelDefault, Resolved{}), root.key("valuesValidatorImage")
	f.cluster, f.identityValues = root.key("clusterName").text(), root.key("identityValues").boolean()
	root.refuse("this key would override the cicd.yaml of every app", "remove it", "deploy")

	applications, tenants, rbac := root.key("applications"), root.key("tenants"), root.key("deployRBAC")
	project, revision, account := applications.key("project"), tenants.key("revision"), rbac.key("serviceAccount")
	enabled, source := rbac.key("enabled"), rbac.key("source")
	for _, n := range []node{f.validator, revision, account, tenants.key(RepoURL), source.key(Path), source.key(Revision)} {
		n.text()
	}
	f.project = project.text()
	applications.key("prune").boolean()
	tenants.checkURLs()
	source.checkURLs()

	// The Application that installs a chart may set what is missing here, so these are warnings.
	for _, n := range []node{applications, tenants, rbac, project, revision, account, enabled, source} {
		if n.isNull() || n.value() == "" {
			n.warn("an empty value replaces the default of the ApplicationSet charts", "give it a value, or remove it")
		}
	}
	if tenants.value() != nil && tenants.child(RepoURL).text() == "" {
		tenants.warn("tenants.repoURL is missing, and the flight chart fails without it", "set it to the URL of the tenants repo")
	}
	complete := source.key(RepoURL).text() != "" && source.child(Path).text() != ""
	if on := enabled.boolean() || enabled.value() == nil; on && rbac.value() != nil && !complete {
		source.warn("deployRBAC.source needs repoURL and path", "set both, or write enabled: false")
	}
}

// refuseClusterKeys reports the keys by which an app's values file would override the cluster's defaults.
func refuseClusterKeys(root node) {
	root.refuse("this key belongs to the cluster's defaults", "remove it; deploy.chart sets an app's chart",
		"defaultChart", "clusterName", "identityValues", "applications", "deployRBAC")
}
