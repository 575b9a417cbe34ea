package sites

import (
	"encoding/xml"
	"strings"
	"time"

	"noteworks.dev/services/api/gen/rest/userrest"
	"noteworks.dev/services/api/site"
)

// robots does not disallow other links: a crawler could then not read their noindex, and chats would show no preview.
func (v visit) robots() error {
	return v.user.sites(func(sites userrest.SiteList) error {
		var text strings.Builder
		text.WriteString("User-agent: *\nDisallow: " + v.app.Path + "/api/\n")
		for _, one := range sites.Items {
			text.WriteString("Sitemap: " + one.Url + "sitemap.xml\n")
		}
		v.send("text/plain", text.String())
		return nil
	})
}

// urlSet is the format of sitemaps.org.
type urlSet struct {
	XMLName xml.Name   `xml:"http://www.sitemaps.org/schemas/sitemap/0.9 urlset"`
	URLs    []location `xml:"url"`
}

type location struct {
	URL      string `xml:"loc"`
	Modified string `xml:"lastmod"`
}

func (v visit) sitemap() error {
	return v.user.pages(func(all userrest.LinkedPageList) error {
		var set urlSet
		for _, p := range all.Items {
			set.URLs = append(set.URLs, location{v.url() + site.Page(p.Title, p.Id), p.UpdatedAt.Format(time.RFC3339)})
		}
		text, err := xml.Marshal(set)
		if err != nil {
			return err
		}
		v.send("application/xml", xml.Header+string(text))
		return nil
	})
}

// contents answers in the format of llmstxt.org.
func (v visit) contents() error {
	return v.user.pages(func(all userrest.LinkedPageList) error {
		var text strings.Builder
		for _, p := range all.Items {
			if p.Depth == 0 {
				text.WriteString("# " + wordsOf(p.Title) + "\n\n## Pages\n\n")
			}
			text.WriteString(itemOf(p.Title, v.url()+site.Page(p.Title, p.Id)))
		}
		v.send("text/plain", text.String())
		return nil
	})
}
