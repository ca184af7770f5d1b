// Package preview shows what a change to an Argo CD repository does, without a cluster. On each side it starts at the
// roots, and follows the Applications and sets among their objects. It pairs the two trees, renders the apps whose
// inputs differ, and works out what a sync does. Last, it accounts for the changed files that no app has read.
//
// The order of the steps matters. The base is read first, because its URLs decide which hosts get the user's credentials.
// The known apps of both sides are paired before the assumed ones, so that an assumed app never changes the result for a
// known app. Only an assumed app that renders Applications is added earlier, since it can own a known app. Secrets are
// masked last, because a value that one app puts into a Secret must be masked in all apps.
//
// A source.Reader records the git hash of each file that an app reads. An app with the same Application and the same hashes
// on both sides is rendered only if a check needs one of its objects, such as an AppProject. Such apps are chosen by their
// namespace, or by a word in their files. No rendered output is cached on disk.
//
// The search for secrets in unchanged apps renders at most 10 apps for a plain word such as "debug", because a word that
// more apps use is probably not a secret. That search skips version numbers and quantities. If an app fails to render, all
// other apps also mask the data of the Secrets in its files, the generated-looking text in its values, and its changed
// values.
package preview
