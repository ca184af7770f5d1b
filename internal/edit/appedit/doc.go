// Package appedit has the work of the commands values, edit, undo and get --overrides.
// It reads an App from the Source of a Repo, lists and checks its values, and places, previews and writes an edit of them. It is
// apart from package move, so that apl-controller does not link the preview.
//
// An App is immutable, and every render gets its input from App.Release, so no check can leave out the facts about the
// cluster. Checking an edit and writing it are separate calls, so that the plugin can prompt the user in between.
//
// Outside a values repo, an edit parses a values file once before the change and once after it. The loader, the editor and
// the checks share a values.Parser for that.
//
// The preview of an undo reads a commit that no branch has, so a revert can add and remove files and apps.
package appedit
