package image

import (
	"fmt"
	"slices"
	"strings"
)

// Recipe describes an image.
type Recipe struct {
	// Name is the last part of the image's name, and the program's path in the image.
	Name        string
	Description string
	Package     string
	Ports       []int
	Env         []string
	// Web is the repository's folder whose build becomes /web in the image; empty for no web app.
	Web string
	// Allowance is by how many bytes the image may exceed the limit of all images.
	Allowance int64
}

// Recipes returns all images, in the order of the output.
func Recipes() []Recipe {
	return []Recipe{
		{
			Name:        "user",
			Description: "Workspaces, people, credentials, sessions and tokens of Noteworks",
			Package:     "./services/user",
			Ports:       []int{8081, 8082, 8083},
		},
		{
			Name:        "note",
			Description: "Notes, shares, revisions and search of Noteworks",
			Package:     "./services/note",
			Ports:       []int{8081, 8082, 8083},
			Allowance:   2 * megabyte, // it has PDFium
		},
		{
			Name:        "gateway",
			Description: "The public door of Noteworks: web app, REST routing and live updates",
			Package:     "./services/gateway",
			Ports:       []int{8080, 8083},
			Env:         []string{"WEB_DIR=/web"},
			Web:         "web",
			Allowance:   2 * megabyte, // it has PDF.js and Excalidraw
		},
		{
			Name:        "operator",
			Description: "Turns NoteWorkspace objects into workspaces of Noteworks",
			Package:     "./operator",
			Ports:       []int{8083},
		},
	}
}

// choose returns the recipes with these names, in the order of all; without names, all of them.
func choose(all []Recipe, names []string) ([]Recipe, error) {
	var known []string
	for _, r := range all {
		known = append(known, r.Name)
	}
	for _, n := range names {
		if !slices.Contains(known, n) {
			return nil, fmt.Errorf("there is no image %q; there are %s", n, strings.Join(known, ", "))
		}
	}
	if len(names) == 0 {
		return all, nil
	}
	return slices.DeleteFunc(slices.Clone(all), func(r Recipe) bool { return !slices.Contains(names, r.Name) }), nil
}
