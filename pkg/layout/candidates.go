package layout

// Files returns the files that ObjectFiles may choose for the object: the one in the kind's plain folder and, outside
// the core group, the one whose folder name includes the group.
func (id ObjectID) Files() []Object {
	plain := objectFile(id, false)
	if id.Group == "" {
		return []Object{plain}
	}
	return []Object{plain, objectFile(id, true)}
}
