// Package clone keeps the controller's clone of the values repo, without a git binary. The clone holds nothing of
// value: Sync drops whatever the remote lacks, and clones again when in doubt.
//
// The package calls go-git's transports directly, because go-git's Remote would read every tree of the history for each
// push. It does not ask for thin packs, which go-git cannot read.
//
// go-git keeps several copies of each object in memory while it reads a pack. So the package reads packs itself, and drops
// the data of large files. A dropped file leaves a hole in the stored pack, so the git binary cannot read the clone. If a
// small file is a delta against a dropped file, the pack is downloaded again, and the large file is kept in a temporary file
// while the delta is applied. A delta may come before its base object, because Azure DevOps and CodeCommit are reported to
// send such packs.
package clone
