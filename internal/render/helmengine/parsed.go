package helmengine

import (
	"cmp"
	"maps"
	"slices"
	"sync"
	"text/template"

	"github.com/kubectl-apl/kubectl-apl/internal/model/helmversion"
)

// Parsed keeps instrumented templates, which nothing changes any more, and the results of fromYaml. They are large, so
// make one for the renders of a single app. The zero value is empty, and a nil pointer keeps nothing.
type Parsed struct {
	mutex sync.Mutex
	sets  []parsedSet
	read  *yamlMaps
}

type parsedSet struct {
	major helmversion.Major // Each version has its own functions, and a call of an unknown one does not parse.
	texts map[string]string
	// chartFiles holds File.ChartFile for each template.
	chartFiles map[string]func(name string) string
	set        *template.Template
}

func (p *Parsed) find(major helmversion.Major, texts map[string]string) *template.Template {
	if p == nil {
		return nil
	}
	p.mutex.Lock()
	defer p.mutex.Unlock()
	i := slices.IndexFunc(p.sets, func(s parsedSet) bool { return s.major == major && maps.Equal(s.texts, texts) })
	if i < 0 {
		return nil
	}
	return p.sets[i].set
}

func (p *Parsed) keep(set parsedSet) {
	if p == nil {
		return
	}
	p.mutex.Lock()
	defer p.mutex.Unlock()
	p.sets = append(p.sets, set)
}

// yamlMaps returns where fromYaml keeps its results. For a nil pointer, they serve only one render.
func (p *Parsed) yamlMaps() *yamlMaps {
	if p == nil {
		return &yamlMaps{}
	}
	p.mutex.Lock()
	defer p.mutex.Unlock()
	p.read = cmp.Or(p.read, &yamlMaps{})
	return p.read
}

// Clear drops all that is kept.
func (p *Parsed) Clear() {
	p.mutex.Lock()
	defer p.mutex.Unlock()
	p.sets = nil
	p.read = nil
}

// templates returns the files as a set that is parsed, instrumented, and has the functions of this render.
func (r *render) templates(major helmversion.Major, files map[string]File, options Options) (*template.Template, error) {
	texts := make(map[string]string, len(files))
	for name, file := range files {
		texts[name] = file.Text
	}
	functions := r.guardAll(helmFunctions(major, options.Parsed.yamlMaps()), options.Functions)
	if options.LacksDurations {
		for name := range durationFunctions() {
			delete(functions, name)
		}
	}
	if earlier := options.Parsed.find(major, texts); earlier != nil {
		set, err := earlier.Clone()
		if err != nil {
			return nil, err
		}
		r.bind(set.Option(missingKey).Funcs(functions))
		return set, nil
	}
	set := template.New("gotpl").Option(missingKey).Funcs(functions)
	r.bind(set)
	for _, name := range slices.SortedFunc(maps.Keys(texts), deepestFirst) {
		err := r.parse(set.New(name), texts[name])
		if err != nil {
			return nil, r.failure(name, parseError(name, err))
		}
	}
	err := r.instrument(set)
	if err != nil {
		return nil, err
	}
	chartFiles := make(map[string]func(string) string, len(files))
	for name, file := range files {
		chartFiles[name] = file.ChartFile
	}
	options.Parsed.keep(parsedSet{major: major, texts: texts, chartFiles: chartFiles, set: set})
	return set, nil
}
