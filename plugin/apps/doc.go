// Package apps holds the commands that read, change and check an app. Most work in any Argo CD repository.
package apps
