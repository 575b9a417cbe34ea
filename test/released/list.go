package released

// Release is a commit whose data must still open.
type Release struct {
	// Commit also names its archive in this folder.
	Commit string
	// Version is what its programs report. The first three releases have the same.
	Version string
	// DataFormat is a row of the table in CHANGELOG.md.
	DataFormat int
}

// All returns the releases, the oldest first.
func All() []Release {
	return []Release{
		{Commit: "feb2916", Version: "0.1.0", DataFormat: 1},
		{Commit: "477e4ac9", Version: "0.1.0", DataFormat: 6},
		{Commit: "b2677758", Version: "0.1.0", DataFormat: 10},
		{Commit: "fb75aaf0", Version: "0.4.0", DataFormat: 11},
		{Commit: "d4dede8f", Version: "0.5.0", DataFormat: 12},
		{Commit: "f3a4ff3d", Version: "0.6.0", DataFormat: 13},
		{Commit: "dd748ea5", Version: "0.7.0", DataFormat: 14},
		{Commit: "c08f8bf1", Version: "0.8.0", DataFormat: 15},
	}
}

// Last returns the newest release.
func Last() Release {
	all := All()
	return all[len(all)-1]
}
