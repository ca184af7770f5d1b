package argotypes

import "maps"

// shape is what a value must look like.
type shape interface {
	// name returns the type of the value itself.
	name() plain
}

// plain is a type whose content is not checked. It has the words of phrase.Type, where those are exact enough.
type plain string

const (
	text          plain = "a string"
	boolean       plain = "a boolean"
	integer       plain = "an integer"
	integerOrText plain = "an integer or a string"
	anyMap        plain = "a map"
	anyList       plain = "a list"
	anything      plain = "any value"
)

// fields is a map with known fields. Each key names the fields of one shape, with spaces between them, and with "!"
// after those that are required.
type fields map[string]shape

type mapOf struct{ value shape }

type listOf struct{ item shape }

func (p plain) name() plain { return p }
func (fields) name() plain  { return anyMap }
func (mapOf) name() plain   { return anyMap }
func (listOf) name() plain  { return anyList }

// application is also the shape of the templates of an ApplicationSet.
func application() fields {
	source := source()
	return fields{
		"metadata!": metadata(),
		"spec!": fields{
			"project!":             text,
			"destination!":         fields{"name namespace server": text},
			"source":               source,
			"sources":              listOf{source},
			"info":                 listOf{fields{"name! value!": text}},
			"revisionHistoryLimit": integer,
			"ignoreDifferences": listOf{fields{
				"group kind! name namespace":                           text,
				"jqPathExpressions jsonPointers managedFieldsManagers": listOf{text},
			}},
			"sourceHydrator": fields{
				"drySource!":  withTools(fields{"path! repoURL! targetRevision!": text}),
				"syncSource!": fields{"path! repoURL targetBranch!": text},
				"hydrateTo":   fields{"targetBranch!": text},
			},
			"syncPolicy": fields{
				"automated":                fields{"allowEmpty enabled prune rollbackAware selfHeal": boolean},
				"manualDefaults":           fields{"applyOnly dryRun force prune": boolean},
				"managedNamespaceMetadata": fields{"annotations labels": mapOf{text}},
				"syncOptions":              listOf{text},
				"retry": fields{
					"limit":   integer,
					"refresh": boolean,
					"backoff": fields{"duration maxDuration": text, "factor": integer},
				},
			},
		},
	}
}

func metadata() fields {
	return fields{"name namespace": text, "annotations labels": mapOf{text}, "finalizers": listOf{text}}
}

func source() fields {
	return withTools(fields{"chart name path ref repoURL! tagPrefix targetRevision": text})
}

// withTools adds the options of the tools to the fields of a source.
func withTools(own fields) fields {
	maps.Copy(own, fields{
		"helm":      helm(),
		"kustomize": kustomize(),
		"directory": fields{
			"exclude include":                text,
			"recurse disableExtensionFilter": boolean,
			"jsonnet":                        fields{"extVars tlas": listOf{fields{"name! value!": text, "code": boolean}}, "libs": listOf{text}},
		},
		"plugin": fields{
			"name":       text,
			"env":        listOf{fields{"name! value!": text}},
			"parameters": listOf{fields{"name string": text, "array": listOf{text}, "map": mapOf{text}}},
		},
	})
	return own
}

func helm() fields {
	return fields{
		"ignoreMissingValueFiles passCredentials skipCrds skipSchemaValidation skipTests": boolean,

		"kubeVersion namespace releaseName values version": text,

		"apiVersions valueFiles": listOf{text},
		"valuesObject":           anyMap,
		"parameters":             listOf{fields{"name value": text, "forceString": boolean}},
		"fileParameters":         listOf{fields{"name path": text}},
	}
}

func kustomize() fields {
	return fields{
		"commonAnnotationsEnvsubst forceCommonAnnotations forceCommonLabels": boolean,
		"ignoreMissingComponents labelIncludeTemplates labelWithoutSelector": boolean,
		"kubeVersion namePrefix nameSuffix namespace version":                text,

		"apiVersions components images":  listOf{text},
		"commonAnnotations commonLabels": mapOf{text},
		"replicas":                       listOf{fields{"name!": text, "count!": integerOrText}},
		"patches": listOf{fields{
			"patch path": text,
			"options":    mapOf{boolean},
			"target":     fields{"annotationSelector group kind labelSelector name namespace version": text},
		}},
	}
}
