package plugin_test

import (
	"encoding/json"
	"fmt"
	"maps"
	"math/rand/v2"
	"strings"
	"testing"

	"sigs.k8s.io/kustomize/api/krusty"
	"sigs.k8s.io/kustomize/kyaml/filesys"

	"github.com/kubectl-apl/kubectl-apl/internal/edit/objects"
	"github.com/kubectl-apl/kubectl-apl/internal/model/itempath"
	"github.com/kubectl-apl/kubectl-apl/internal/model/manifest"
	"github.com/kubectl-apl/kubectl-apl/internal/render/kustomize"
	"github.com/kubectl-apl/kubectl-apl/internal/test/fixture"
	"github.com/kubectl-apl/kubectl-apl/internal/test/gittest"
	"github.com/kubectl-apl/kubectl-apl/internal/test/part"
	"github.com/kubectl-apl/kubectl-apl/pkg/treediff"
	"github.com/kubectl-apl/kubectl-apl/plugin"
)

const plainWeb = `apiVersion: apps/v1
kind: Deployment
metadata:
  name: web
spec:
  replicas: 2
  selector: {matchLabels: {app: web}}
  template:
    metadata: {labels: {app: web}}
    spec:
      containers:
      - name: main
        image: shop:v2
        env:
        - name: LEVEL
          value: "2"
        resources:
          limits:
            memory: 2Gi
`

// overlayFiles returns a base, and an app with an overlay for each name.
func overlayFiles(names ...string) map[string]string {
	files := map[string]string{"base/web.yaml": plainWeb, "base/kustomization.yaml": "resources: [web.yaml]\n"}
	for _, name := range names {
		files["apps/"+name+".yaml"] = teamApplication(name, folderSource(name))
		files[name+"/kustomization.yaml"] = "namespace: " + name + "\nresources: [../base]\n"
	}
	return files
}

// addRandomLayer lets the kustomization of a folder set some fields, often to the values that they have already.
func addRandomLayer(random *rand.Rand, files map[string]string, dir string) {
	const merging = "apiVersion: apps/v1\nkind: Deployment\nmetadata: {name: web}\nspec:\n  template:\n    spec:\n      containers:\n      - name: main\n        "
	const operation = "- op: replace\n  path: /spec/%s\n  value: %s"
	withNumber := func(text string) string { return strings.ReplaceAll(text, "#", fmt.Sprint(2+random.IntN(2))) }
	text := "patches:\n"
	for i, patch := range []string{
		merging + "image: shop:v#", merging + "resources: {limits: {memory: #Gi}}", merging + "env: [{name: LEVEL, value: '#'}]",
		fmt.Sprintf(operation, "replicas", "#"), fmt.Sprintf(operation, "template/spec/containers/0/resources/limits/memory", "#Gi"),
	} {
		const target = "- target: {kind: Deployment, name: web}\n"
		switch random.IntN(7) {
		case 0:
			files[fmt.Sprintf("%s/%d.yaml", dir, i)] = withNumber(patch) + "\n"
			text += fmt.Sprintf(target+"  path: %d.yaml\n", i)
		case 1:
			text += target + "  patch: |-\n    " + strings.ReplaceAll(withNumber(patch), "\n", "\n    ") + "\n"
		}
	}
	for _, entry := range []string{"images:\n- name: shop\n  newTag: v#\n", "replicas:\n- name: web\n  count: #\n"} {
		if random.IntN(3) == 0 {
			text += withNumber(entry)
		}
	}
	files[dir+"/kustomization.yaml"] += text
}

// build returns the Deployment that Kustomize itself builds from a folder.
func (r *remoteRepo) build(t *testing.T, dir string) manifest.Object {
	t.Helper()
	texts, err := kustomize.UseLibrary(false, func() ([]string, error) {
		built, err := krusty.MakeKustomizer(krusty.MakeDefaultOptions()).Run(filesys.MakeFsOnDisk(), r.path(dir))
		if err != nil {
			return nil, err
		}
		return []string{built.Resources()[0].MustYaml()}, nil
	})
	fixture.Check(t, err)
	return fixture.Must(manifest.Objects([]manifest.Text{{Content: texts[0]}}))[0]
}

// After set, Kustomize gives the wanted field, all else is as before, and why names the changed line.
//
//test:seeds
func TestSetInGeneratedOverlays(t *testing.T) {
	part.LeaveToGate(t)
	t.Parallel()
	const container = "spec.template.spec.containers[name=main]."
	edits := []struct{ command, argument, field, want string }{
		{"image", "main=shop:1.70", container + "image", "shop:1.70"},
		{"replicas", "70", "spec.replicas", "70"},
		{"resources", "--limits=memory=7048Mi", container + "resources.limits.memory", "7048Mi"},
		{"resources", "--limits=cpu=7000m", container + "resources.limits.cpu", "7000m"},
		{"env", "LEVEL=70", container + "env[name=LEVEL].value", "70"},
	}
	for _, seed := range drawnSeeds(t, 40, len(edits)) {
		t.Run(fmt.Sprint(seed), func(t *testing.T) {
			random, edit := rand.New(rand.NewPCG(98, uint64(seed))), edits[seed%len(edits)]
			overlays := []string{"prod", "test", "dev"}[:1+random.IntN(3)]
			files := overlayFiles(overlays...)
			files["part/kustomization.yaml"] = "apiVersion: kustomize.config.k8s.io/v1alpha1\nkind: Component\ncommonAnnotations: {part: '2'}\n"
			for _, dir := range overlays {
				files[dir+"/kustomization.yaml"] += []string{"", "components: [../part]\n"}[random.IntN(2)] + []string{"", "namePrefix: a-\n"}[random.IntN(2)]
			}
			for _, dir := range append([]string{"base", "part"}, overlays...) {
				addRandomLayer(random, files, dir)
			}
			r := newRemoteRepo(t, files)
			before := map[string]manifest.Object{}
			for _, dir := range overlays {
				before[dir] = r.build(t, dir)
			}
			target := "deployment/" + before["prod"].ID.Name
			code, out, errOut := runMain(t, "set", edit.command, target, edit.argument, "--app", "prod", "--repo", r.dir, "--write", "--no-commit")
			if code != plugin.ExitDone {
				t.Fatalf("exit code %d:\n%s%s", code, out, errOut)
			}
			var changes []string
			for _, dir := range overlays {
				for _, c := range treediff.Changes(before[dir].Tree, r.build(t, dir).Tree) {
					changes = append(changes, fmt.Sprint(dir, " ", itempath.String(c.Path), " ", c.After))
				}
			}
			fixture.Same(t, "the changes", changes, []string{"prod " + edit.field + " " + edit.want})

			var why objects.FieldOrigin
			_, out, _ = runMain(t, "why", target, edit.field, "--app", "prod", "--repo", r.dir, "-o", "json")
			fixture.Check(t, json.Unmarshal([]byte(out), &why))
			if len(why.Keys) == 0 || !strings.Contains(strings.Split(r.read(t, why.Keys[0].Origin.File), "\n")[why.Keys[0].Origin.Line-1], "70") {
				t.Errorf("why does not name the changed line:\n%s", out)
			}
		})
	}
}

func TestSetWithoutAChart(t *testing.T) {
	part.LeaveToGate(t)
	t.Parallel()
	type files = map[string]string
	const memory, image = "set resources deployment/web --limits=memory=3Gi --app prod", "set image deployment/web main=shop:v3 --app prod"
	const taint, newPatch = "set toleration prod pool=web:NoSchedule", "prod/deployment-web-patch.yaml prod/kustomization.yaml"
	const newPatches = newPatch + " test/deployment-web-patch.yaml test/kustomization.yaml"
	sharedFolder := files{"apps/test.yaml": teamApplication("test", folderSource("prod"))}
	sharedManifests := files{"plain/web.yaml": plainWeb}
	for _, name := range []string{"prod", "test"} {
		sharedManifests["apps/"+name+".yaml"] = teamApplication(name, folderSource("plain"))
	}
	prodWith := func(sources ...string) files { return files{"apps/prod.yaml": teamApplication("prod", sources...)} }
	withRollout := files{
		"prod/kustomization.yaml": "resources: [../base, rollout.yaml]\n",
		"prod/rollout.yaml": "apiVersion: argoproj.io/v1alpha1\nkind: Rollout\nmetadata: {name: web}\nspec:\n  replicas: 3\n" +
			"  workloadRef: {apiVersion: apps/v1, kind: Deployment, name: web}\n",
	}
	other := &platformRepo{dir: t.TempDir()}
	other.writeAll(t, overlayFiles())
	commitAll(t, other.dir)
	for name, tc := range map[string]struct {
		files                  files
		command, want, changed string
	}{
		"a shared base":    {nil, memory, `^OK: this changes 1 object in the app "prod",`, newPatch},
		"a copied list":    {files{"base/web.yaml": plainWeb + "      tolerations: [key: a]\n"}, taint, "^OK.*has a copy of tolerations", newPatch},
		"a shared folder":  {sharedFolder, memory, "^Refused.*kustomization.yaml would set this for both prod and test.*--file prod/kustomization.yaml", ""},
		"with that file":   {sharedFolder, memory + " --file prod/kustomization.yaml", "^OK.* 2 apps", newPatch},
		"its image":        {sharedFolder, image, `^Warning: two apps apply the same object.*kustomize.images.*shop:v3`, "apps/prod.yaml"},
		"its replicas":     {sharedFolder, "set replicas prod 5", "^Warning: two apps apply the same object.*count: 5", "apps/prod.yaml"},
		"shared manifests": {sharedManifests, image, "^Refused.*plain/web.yaml:13 sets this for both prod and test.*--file plain/web.yaml", ""},
		"an override file": {files{"prod/.argocd-source.yaml": "kustomize: {images: ['shop:v1']}\n"}, image, "^Refused.*Image Updater", ""},
		"two apps of one overlay": {
			files{"apps/twin.yaml": teamApplication("twin", folderSource("prod"))}, memory + " --app twin", "^OK.* 2 apps", newPatch,
		},
		"a variable before its reference": {
			files{"base/web.yaml": strings.Replace(plainWeb, "env:\n", "env:\n        - name: A\n", 1)},
			"set env deployment/web A=$(LEVEL) --app prod --file base/web.yaml", "^Refused.*A would come before LEVEL", "",
		},
		"an unknown kind": {
			files{"base/web.yaml": strings.NewReplacer("apps/v1", "apps.openshift.io/v1", "Deployment", "DeploymentConfig").Replace(plainWeb)},
			"set env --all LEVEL=3", "^Refused.*a patch would replace a whole list.*--file base/web.yaml", "",
		},
		"with all its apps":    {nil, memory + " --app test", "^OK.* 2 apps.*overrides base/web.yaml:19", newPatches},
		"with its file":        {nil, memory + " --file base/web.yaml", "^OK.* 2 apps", "base/web.yaml"},
		"an item for all apps": {nil, "set toleration --all pool=web:NoSchedule", "^OK.* 2 apps", newPatches},
		"a mirror for all":     {nil, "set registry --all docker.io=a.test/hub", "^OK.*a.test/hub/library/shop:v2", "prod/kustomization.yaml test/kustomization.yaml"},
		"a secret":             {nil, "set pod-annotation --all url=postgres://shop:Xk29fjq7Lm3pQw8z@db/shop", "^Refused.*seems to be a secret", ""},
		"a refused object":     {nil, "set resources --all --requests=memory=3Gi", "^Refused.*the API server refuses.*prod/deployment-web-patch.yaml:12", ""},
		"the Application":      {prodWith(folderSource("prod, kustomize: {images: [shop=shop:v1]}")), image, "^OK: this changes 1 object", "apps/prod.yaml"},
		"a missing source": {
			prodWith(folderSource("prod"), "{repoURL: 'https://charts.example.test', chart: db, targetRevision: 1.0.0}"), image, "^OK", "prod/kustomization.yaml",
		},
		"a generated ConfigMap": {
			files{
				"base/web.yaml": plainWeb + "        envFrom: [configMapRef: {name: web}]\n", "prod/web.env": "MODE=slow\n",
				"prod/kustomization.yaml": "resources: [../base]\nconfigMapGenerator: [{name: web, envs: [web.env]}]\n",
			},
			"set env deployment/web MODE=fast --app prod", "^OK.*restarts 1 workload.*data.MODE: .fast", "prod/web.env",
		},
		"an immutable one, beside a warning": {
			files{
				"base/web.yaml": plainWeb + "        envFrom: [configMapRef: {name: web}]\n        limit: 1\n", "prod/web.env": "MODE=slow\n",
				"prod/kustomization.yaml": "resources: [../base]\nconfigMapGenerator: [{name: web, envs: [web.env], options: {immutable: true}}]\n",
				"apps/b.yaml":             teamApplication("b", folderSource("prod, plugin: {}")),
			},
			"set env deployment/web MODE=fast --app prod --file prod/web.env", "^Warning", "prod/web.env",
		},
		"a JSON patch": {
			files{
				"prod/kustomization.yaml": "resources: [../base]\npatches: [{path: a.yaml, target: {kind: Deployment}}]\n",
				"prod/a.yaml":             "- op: add\n  path: /spec/replicas\n  value: 3\n",
			},
			"set replicas prod 5", "^OK.*value: 5", "prod/a.yaml",
		},
		"an app with a Rollout for its Deployment": {withRollout, "set replicas prod 5", "^OK: this changes 1 object", "prod/rollout.yaml"},
		"that Deployment": {
			withRollout, "set replicas deployment/web 5 --app prod", "^Refused.*run kubectl apl set replicas rollout/web 5 --app prod", "",
		},
		"which may stop": {withRollout, "set replicas deployment/web 0 --app prod", "^OK", "prod/kustomization.yaml"},
		"a secret on the edited line": {
			files{"prod/kustomization.yaml": "{resources: [../base], replicas: [{name: web, count: 3}], secretGenerator: [{name: db, literals: [word=kettle]}]}\n"},
			"set replicas prod 5", `kustomization.yaml - 1 \| \*\*\* \+ 1 \| \*\*\* `, "prod/kustomization.yaml",
		},
		"a removal of what two lower files set": {
			files{
				"base/kustomization.yaml": "resources: [web.yaml]\npatches: [path: size.yaml]\n", "base/size.yaml": strings.Replace(plainWeb, "2Gi", "4Gi", 1),
				"apps/test.yaml": "", "test/kustomization.yaml": "resources: []\n",
			},
			"set resources prod --limits=memory=0", `overrides base/\w+.yaml:19, base/\w+.yaml:19\..*status$`, newPatch,
		},
		"a generated file": {files{"base/web.yaml": "# Generated. Do not edit.\n" + plainWeb}, memory, "^OK", newPatch},
		"without an overlay": {
			files{"apps/prod.yaml": teamApplication("prod", folderSource("plain")), "plain/web.yaml": "# Generated. Do not edit.\n" + plainWeb}, image, "^Refused.*it is generated", "",
		},
		"an encrypted file": {
			files{"base/web.yaml": plainWeb + "sops: {mac: 'ENC[AES256_GCM,data:YQ==,iv:YQ==,tag:YQ==,type:str]', version: 3.9.0}\n"}, image, "^Refused.*it is encrypted", "",
		},
		"a plugin": {prodWith(folderSource("prod, plugin: {}")), image, "^Refused.*a plugin", ""},
		"Jsonnet": {
			files{"apps/prod.yaml": teamApplication("prod", folderSource("code")), "code/a.jsonnet": fmt.Sprintf("std.parseYaml(%q)", plainWeb)}, image, "^Refused.*from Jsonnet", "",
		},
		"a remote base": {
			files{"prod/kustomization.yaml": "resources: ['https://git.example.test/other.git//base?ref=main']\n"},
			memory + " --repo-map https://git.example.test/other.git=" + other.dir, "^OK", newPatch,
		},
	} {
		t.Run(name, func(t *testing.T) {
			all := overlayFiles("prod", "test")
			maps.Copy(all, tc.files)
			r := newRemoteRepo(t, all)
			r.expect(t, tc.command+" --write --no-commit", map[bool]int{true: plugin.ExitFinding}[tc.changed == ""], tc.want)
			git := gittest.Repo{Dir: r.dir}
			git.Git(t, "add", "--intent-to-add", ".")
			fixture.Same(t, "the changed files", strings.Join(strings.Fields(git.Git(t, "diff", "--name-only")), " "), tc.changed)
			if tc.changed != "" {
				r.expect(t, tc.command, plugin.ExitDone, "changes no object")
			}
		})
	}
}

// validate puts a finding on the line that why names.
func TestWhyAndValidateNameOneLine(t *testing.T) {
	t.Parallel()
	files := overlayFiles("prod")
	files["prod/kustomization.yaml"] += "replicas:\n- name: web\n  count: -1\n"
	r := newRemoteRepo(t, files)
	r.expect(t, "why deployment/web replicas", 0, `comes from prod/kustomization.yaml:5\..*Ada.*It overrides 2 in base/web.yaml:6`)
	r.expect(t, "validate", 1, "prod/kustomization.yaml:5:")
}

func TestWhyTakesTheNameOfAVariable(t *testing.T) {
	t.Parallel()
	files := overlayFiles("prod")
	files["base/web.yaml"] += `        envFrom: [secretRef: {name: login}, {prefix: SITE_, configMapRef: {name: site}}]
      - name: side
        image: side:1
        env:
        - {name: log.format, value: json}
        - {name: ZONE, valueFrom: {configMapKeyRef: {name: site, key: REGION}}}
        - {name: POD, valueFrom: {fieldRef: {fieldPath: metadata.name}}}
`
	files["prod/kustomization.yaml"] += "configMapGenerator:\n- name: site\n  literals: [REGION=north]\n"
	r := newRemoteRepo(t, files)
	for field, want := range map[string]string{
		"LEVEL":                       `comes from base/web.yaml:16\.`,
		"log.format":                  `comes from base/web.yaml:24\.`,
		"POD":                         `base/web.yaml:26`,
		"ZONE":                        `prod/kustomization.yaml:5.*reads ZONE from configmap/site`,
		"SITE_REGION":                 `prod/kustomization.yaml:5.*reads SITE_REGION from configmap/site`,
		"env[name=SITE_REGION].value": `prod/kustomization.yaml:5`,
	} {
		r.expect(t, "why deployment/web "+field, plugin.ExitDone, want)
	}
	r.expect(t, "why deployment/web OTHER", plugin.ExitFinding, "no field OTHER.*may come from envFrom")
}
