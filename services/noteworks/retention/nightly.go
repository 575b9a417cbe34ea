package retention

// Nightly is the purpose of the archives that are written by default, when nobody has set a schedule.
const Nightly = "nightly"

// NightlyKeep is how many of them are kept.
const NightlyKeep = 3

// Fits reports whether backups that nobody has asked for stay within half of their room, which is what they have
// already (own) and what is free. Recoveries and uploads need the other half. All three are numbers of bytes.
func Fits(own, next, free int64) bool { return own+next <= (own+free)/2 }
