package helmsdk

// Variance is how much two renders of the same input can differ.
type Variance int

// The variances, in ascending order.
const (
	Steady Variance = iota // not at all
	Fresh                  // in generated keys and salts, which never repeat
	Chance                 // also in random numbers, the time or the order of a map, which can repeat
)

// varianceOf returns the variance of a render that called the functions. Those for dates use the clock if they are
// given no date.
func varianceOf(called []string) (most Variance) {
	for _, function := range called {
		switch function {
		case "genPrivateKey", "genCA", "genCAWithKey", "genSelfSignedCert", "genSelfSignedCertWithKey", "genSignedCert",
			"genSignedCertWithKey", "bcrypt", "htpasswd", "encryptAES":
			most = Fresh
		case "randAlpha", "randAlphaNum", "randAscii", "randNumeric", "randBytes", "randInt", "shuffle", "uuidv4", "now", "ago",
			"durationRound", "date", "dateInZone", "date_in_zone", "htmlDate", "htmlDateInZone", "keys", "values":
			return Chance
		}
	}
	return most
}
