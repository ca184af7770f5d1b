// Package cause renders an app and has package syncrisk judge its objects. It then finds out which custom key causes a
// problem, makes the chart fail or has no effect. An app without problems costs one render, and one dry run for each object.
//
// Leaving out a value can rename an object or move a list item. So a problem is recognized by the API server's reason, the
// refused field and the template file, and not by the object's name.
//
// While a refused object keeps an app from syncing, the cluster keeps its older objects. The next commit might set an
// immutable field back to its live value, so for such an app, reconcile and collect only warn about a changed immutable
// field.
package cause
