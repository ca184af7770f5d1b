package managedfields

// ArgoCDManager is the field manager with which Argo CD applies the objects of an Application (ArgoCDSSAManager).
const ArgoCDManager = "argocd-controller"

// HelmManager is the field manager of the objects that helm install has created.
const HelmManager = "helm"
