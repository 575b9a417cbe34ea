// Package released tests that the data of every release opens, and that what was written against the
// latest one still works: clients, settings, chart values and custom resources.
//
// Each release is one archive, named by its commit, which never changes. It contains:
//
//	openapi, proto, buf.yaml  the API; tools/contract/breaking compares it, and the tests here the rest
//	crd, charts               the custom resources, and the charts' values with their schemas
//	settings.txt, flags.txt   the environment variables, and the commands with their flags
//	data.tar.xz               a data folder that the release's program wrote
//	archive.zip               its workspace archive, if the release has archives
//	keys.json                 when the data was written, and its passwords, tokens and links
//	data.json                 what the release's program answered about it
//
// tools/contract/release writes the archive of a new release, with the data of story_test.go. The data of
// feb2916 has four people, one of them deactivated, an invitation, notes with shares and revisions, a
// pinned, an archived and an empty note, one in the trash, and events that NATS has not seen.
//
// The tests see the data only through the public API, so the schema may change. The services' clock
// starts when the data was written: otherwise tokens would expire and the trash would be emptied.
package released
