// Package platform holds the commands that move App Platform to git and operate it, and those for environments and instances.
package platform
