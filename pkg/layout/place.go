package layout

import (
	"strings"

	"github.com/kubectl-apl/kubectl-apl/pkg/app"
)

// Place is a parsed path of a values repo. Its concrete type is Values, Application, Object, Settings, Apps or Config.
type Place interface {
	// Path returns the file's path, which Parse maps back to the same Place.
	Path() string
	place()
}

// Layer selects one of an app's two value files.
type Layer string

// The layers, in the order in which Helm reads them.
const (
	Managed Layer = "managed"
	Custom  Layer = "custom"
)

// Values is a value file of an app.
type Values struct {
	ID    app.ID
	Layer Layer
}

// Application is the file of an Application. Name is "namespace-releaseName", which cannot be split into an app.ID; the
// ID is in the file's content.
type Application struct{ Name string }

// Settings is the platform's settings file.
type Settings struct{}

// Apps is the settings file of the platform's apps.
type Apps struct{}

// Config is the configuration file of kubectl apl.
type Config struct{}

// Path returns the path of the value file.
func (v Values) Path() string {
	if v.Layer == Managed {
		return ManagedFile(v.ID)
	}
	return CustomFile(v.ID)
}

// Path returns the path of the Application file.
func (a Application) Path() string { return ApplicationsDir + "/" + a.Name + extension }

// Path returns SettingsFile.
func (Settings) Path() string { return SettingsFile }

// Path returns AppsFile.
func (Apps) Path() string { return AppsFile }

// Path returns ConfigFile.
func (Config) Path() string { return ConfigFile }

func (Values) place()      {}
func (Application) place() {}
func (Settings) place()    {}
func (Apps) place()        {}
func (Config) place()      {}

// Parse parses a path relative to the root of the values repo. It returns false for any path that this package would
// not produce, including other spellings such as "./env/...", upper case or a doubled slash.
func Parse(path string) (Place, bool) {
	switch path {
	case SettingsFile:
		return Settings{}, true
	case AppsFile:
		return Apps{}, true
	case ConfigFile:
		return Config{}, true
	}
	if rest, ok := strings.CutPrefix(path, ApplicationsDir+"/"); ok {
		name, ok := strings.CutSuffix(rest, extension)
		if !ok || !isAppName(name) {
			return nil, false
		}
		return Application{Name: name}, true
	}
	if rest, ok := strings.CutPrefix(path, ManifestsDir+"/"); ok {
		return parseObject(rest)
	}
	if rest, ok := strings.CutPrefix(path, ValuesDir+"/"); ok {
		return parseValues(rest)
	}
	return nil, false
}

func parseValues(rest string) (Place, bool) {
	parts := strings.Split(rest, "/")
	if len(parts) != 3 {
		return nil, false
	}
	v := Values{ID: app.ID{Namespace: parts[0], Release: parts[1]}}
	switch parts[2] {
	case managedName:
		v.Layer = Managed
	case customName:
		v.Layer = Custom
	default:
		return nil, false
	}
	if v.ID.Validate() != nil { // the folder does not belong to an app
		return nil, false
	}
	return v, true
}

// isAppName reports whether name is the "namespace-releaseName" of at least one valid app.ID.
func isAppName(name string) bool {
	for i, c := range name {
		if c != '-' {
			continue
		}
		if (app.ID{Namespace: name[:i], Release: name[i+1:]}).Validate() == nil {
			return true
		}
	}
	return false
}
