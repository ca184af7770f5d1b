package cluster

// WithChunk sets the number of objects per list request. The default is 500, as in kubectl.
func WithChunk(size int64) Option { return func(c *Client) { c.chunk = size } }
