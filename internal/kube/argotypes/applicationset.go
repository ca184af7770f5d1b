package argotypes

import "maps"

func applicationSet() fields {
	template := application()
	// The CRD leaves a matrix or a merge unchecked if it is inside another.
	nested := generators(template)
	generator := maps.Clone(nested)
	nested["matrix merge"] = anything
	generator["matrix"] = fields{"generators!": listOf{nested}, "template": template}
	generator["merge"] = fields{"generators!": listOf{nested}, "template": template, "mergeKeys!": listOf{text}}
	step := fields{
		"matchExpressions": listOf{fields{"key operator": text, "values": listOf{text}}},
		"maxUpdate":        integerOrText,
	}
	return fields{
		"metadata!": metadata(),
		"spec!": fields{
			"generators!":                     listOf{generator},
			"template!":                       template,
			"templatePatch":                   text,
			"applyNestedSelectors goTemplate": boolean,
			"goTemplateOptions":               listOf{text},
			"ignoreApplicationDifferences":    listOf{fields{"name": text, "jqPathExpressions jsonPointers": listOf{text}}},
			"preservedFields":                 fields{"annotations labels": listOf{text}},
			"strategy":                        fields{"deletionOrder type": text, "rollingSync": fields{"steps": listOf{step}}},
			"syncPolicy":                      fields{"applicationsSync": text, "preserveResourcesOnDeletion": boolean},
		},
	}
}

// generators returns those that hold no other generators.
func generators(template fields) fields {
	selector := fields{
		"matchLabels":      mapOf{text},
		"matchExpressions": listOf{fields{"key! operator!": text, "values": listOf{text}}},
	}
	polling := func(own fields) fields {
		maps.Copy(own, fields{"template": template, "values": mapOf{text}, "requeueAfterSeconds": integer})
		return own
	}
	return fields{
		"selector":                selector,
		"list":                    fields{"elements": anyList, "elementsYaml": text, "template": template},
		"clusters":                fields{"flatList": boolean, "selector": selector, "values": mapOf{text}, "template": template},
		"clusterDecisionResource": polling(fields{"configMapRef! name": text, "labelSelector": selector}),
		"plugin":                  polling(fields{"configMapRef!": fields{"name!": text}, "input": fields{"parameters": anyMap}}),
		"pullRequest":             polling(pullRequest()),
		"scmProvider":             polling(scmProvider()),
		"git oci": polling(fields{
			"pathParamPrefix repoURL! revision!": text,
			"directories files":                  listOf{fields{"path!": text, "exclude": boolean}},
		}),
	}
}

func pullRequest() fields {
	secret := secretRef()
	labels := listOf{text}
	return fields{
		"continueOnRepoNotFoundError": boolean,

		"filters":         listOf{fields{"branchMatch targetBranchMatch titleMatch": text}},
		"azuredevops":     fields{"api organization! project! repo!": text, "labels excludedLabels": labels, "tokenRef": secret},
		"bitbucket":       withLogin(fields{"api owner! repo!": text}),
		"bitbucketServer": withLogin(fields{"api! project! repo!": text, "insecure": boolean, "caRef": configMapRef()}),
		"gitea":           fields{"api! owner! repo!": text, "insecure": boolean, "labels excludedLabels": labels, "tokenRef": secret},
		"github":          fields{"api appSecretName owner! repo!": text, "labels excludedLabels": labels, "tokenRef": secret},
		"gitlab": fields{
			"api project! pullRequestState": text,
			"insecure":                      boolean,
			"labels excludedLabels":         labels,
			"caRef":                         configMapRef(),
			"tokenRef":                      secret,
		},
	}
}

func scmProvider() fields {
	secret := secretRef()
	return fields{
		"cloneProtocol":   text,
		"filters":         listOf{fields{"branchMatch labelMatch repositoryMatch": text, "pathsDoNotExist pathsExist": listOf{text}}},
		"awsCodeCommit":   fields{"region role": text, "allBranches": boolean, "tagFilters": listOf{fields{"key! value": text}}},
		"azureDevOps":     fields{"api organization! teamProject!": text, "allBranches": boolean, "accessTokenRef!": secret},
		"bitbucket":       fields{"owner! user!": text, "allBranches": boolean, "appPasswordRef!": secret},
		"bitbucketServer": withLogin(fields{"api! project!": text, "allBranches insecure": boolean, "caRef": configMapRef()}),
		"gitea":           fields{"api! owner!": text, "allBranches excludeArchivedRepos insecure": boolean, "tokenRef": secret},
		"github":          fields{"api appSecretName organization!": text, "allBranches excludeArchivedRepos": boolean, "tokenRef": secret},
		"gitlab": fields{
			"allBranches includeArchivedRepos includeSharedProjects includeSubgroups insecure": boolean,

			"api group! topic": text,
			"caRef":            configMapRef(),
			"tokenRef":         secret,
		},
	}
}

// withLogin adds the two ways to log in to Bitbucket.
func withLogin(provider fields) fields {
	provider["basicAuth"] = fields{"username!": text, "passwordRef!": secretRef()}
	provider["bearerToken"] = fields{"tokenRef!": secretRef()}
	return provider
}

func secretRef() fields { return fields{"key! secretName!": text} }

func configMapRef() fields { return fields{"configMapName! key!": text} }
