// Package tenancy has the tests that read the services' SQL, and require that it names the workspace
// wherever it uses a tenant's table.
package tenancy
