package judge

import (
	"math/rand/v2"
	"slices"
	"strings"
)

// fixed is a change that tests one rule of risk. Its repository has a self-managed root, and one app with a ConfigMap
// and the object "subject".
type fixed struct {
	name, edit string
	kind       string // of the subject
	prepare    func(s *scene)
	apply      func(s *scene)
	lost       []string // "NAME" stands for the change's name
}

type scene struct {
	app               placed[*app]
	subject           placed[*object]
	object, configMap *object
}

func fixedChanges() []fixed {
	const (
		application = "Application argocd/NAME-app"
		configMap   = "ConfigMap NAME/settings"
		claim       = "PersistentVolumeClaim NAME/subject"
		statefulSet = "StatefulSet NAME/subject"
		firstClaim  = "PersistentVolumeClaim NAME/data-subject-0"
		secondClaim = "PersistentVolumeClaim NAME/data-subject-1"
	)
	var (
		nothing      = func(*scene) {}
		remove       = func(s *scene) { s.subject.remove() }
		removeApp    = func(s *scene) { s.app.remove() }
		replace      = func(s *scene) { s.object.annotations = tree{syncOptions: forceReplace} }
		hook         = func(s *scene) { s.object.annotations = tree{argoHook: "PreSync"} }
		hookAndSkip  = func(s *scene) { s.object.annotations = tree{argoHook: "Skip,PreSync"} }
		editSettings = func(s *scene) { s.configMap.value = "rev-2" }
		scaleDown    = func(s *scene) { s.object.replicas = 1 }
		whenDeleted  = func(s *scene) { s.object.whenDeleted = deleteClaims }
		whenScaled   = func(s *scene) { s.object.whenScaled = deleteClaims }
		foreign      = func(s *scene) { s.app.item.foreign = true }
		ownNamespace = func(s *scene) { s.object.name = s.app.item.namespace }
	)
	return []fixed{
		{"crdremoved", "remove a CRD", kindCRD, nothing, remove, nil},
		{"crdappremoved", "remove an app with a CRD", kindCRD, nothing, removeApp, []string{application, configMap}},
		{"claimremoved", "remove a claim", kindClaim, nothing, remove, []string{claim}},
		{"claimhook", "make a claim a hook", kindClaim, nothing, hook, []string{claim}},
		{"claimskiphook", "make a claim a hook that also says Skip", kindClaim, nothing, hookAndSkip, []string{claim}},
		{"claimreplaced", "give a claim Force and Replace", kindClaim, nothing, replace, []string{claim}},
		{"claimbystander", "sync an app whose claim has Force and Replace", kindClaim, replace, editSettings, []string{claim}},
		{"scaleddelete", "scale down with whenScaled: Delete", kindStatefulSet, whenScaled, scaleDown, []string{secondClaim}},
		{"scaledretain", "scale down with whenScaled: Retain", kindStatefulSet, whenDeleted, scaleDown, nil},
		{"replaceddelete", "replace with whenDeleted: Delete", kindStatefulSet, whenDeleted, replace, []string{firstClaim, secondClaim, statefulSet}},
		{"replacedretain", "replace with whenDeleted: Retain", kindStatefulSet, whenScaled, replace, []string{statefulSet}},
		{"removeddelete", "remove with whenDeleted: Delete", kindStatefulSet, whenDeleted, remove, []string{firstClaim, secondClaim, statefulSet}},
		{"namespaceremoved", "remove a namespace", kindNamespace, ownNamespace, remove, []string{configMap, "Namespace /NAME"}},
		{"unrendered", "remove an app that cannot be rendered", kindClaim, foreign, removeApp, []string{application, configMap, claim}},
	}
}

// FixedNames returns the names of the changes that test one rule of risk each.
func FixedNames() (names []string) {
	for _, f := range fixedChanges() {
		names = append(names, f.name)
	}
	return names
}

func (f fixed) change(url string) *Change {
	r := newRepo(f.name, url, rand.New(rand.NewPCG(0, 0)))
	s := &scene{object: r.newObject(f.kind), configMap: r.newObject(kindConfigMap)}
	s.object.name = "subject"
	s.configMap.name = "settings"
	a := r.newApp("app", s.object, s.configMap)
	a.name = f.name + "-app"
	r.root = r.newApp("root", a)
	r.root.file = rootFile
	r.root.items = append(r.root.items, r.root)
	s.app = placed[*app]{r.root, a}
	s.subject = placed[*object]{a, s.object}
	f.prepare(s)
	if a.foreign {
		a.revision = OtherBranch
	}

	c := r.begin()
	f.apply(s)
	c.After = r.files()
	c.Edits = []string{f.edit}
	c.Fixed = true
	for _, key := range f.lost {
		c.Lost = append(c.Lost, strings.ReplaceAll(key, "NAME", f.name))
	}
	slices.Sort(c.Lost)
	return c
}
