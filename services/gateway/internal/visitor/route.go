// Package visitor lists the routes of visitors: people without an account who read a public link or a site.
// Their requests have a limit of their own, and so do their traces.
//
// Imports package site and the standard library.
package visitor

import (
	"strings"

	"noteworks.dev/services/api/site"
)

const (
	// APIPrefix begins the paths of the API for public links.
	APIPrefix = "/api/v1/links/"
	// LinkPrefix begins the path of a public link. Its secret follows.
	LinkPrefix = "/p/"
	// RobotsPath lists the sites for crawlers.
	RobotsPath = "/robots.txt"
)

// Uses reports whether a path is one of the visitors'.
func Uses(path string) bool {
	return strings.HasPrefix(path, APIPrefix) || strings.HasPrefix(path, LinkPrefix) || IsOfSite(path)
}

// IsOfSite reports whether package sites serves a path.
func IsOfSite(path string) bool { return strings.HasPrefix(path, site.Prefix) || path == RobotsPath }
