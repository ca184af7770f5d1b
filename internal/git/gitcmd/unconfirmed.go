package gitcmd

// UnconfirmedPushError is the error of a push that may have reached the remote. No advice for it may undo the commit.
type UnconfirmedPushError struct {
	Err error
	// Matches is a sentinel, such as gitrepo.ErrNotPushed, that errors.Is finds although the text lacks its words.
	Matches error
}

func (e UnconfirmedPushError) Error() string { return e.Err.Error() }

// Unwrap returns the cause and the sentinel.
func (e UnconfirmedPushError) Unwrap() []error { return []error{e.Err, e.Matches} }
