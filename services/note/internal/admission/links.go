package admission

import (
	"context"
	"crypto/sha256"
	"slices"
	"sync"

	"noteworks.dev/services/api/markdown"
	"noteworks.dev/services/note/internal/note"
)

// maxCachedIDs keeps the cache at a few megabytes.
const maxCachedIDs = 20_000

// LinkedIDs is markdown.IDs within a reservation. The result for a large text is cached, because each picture of
// a public page and each visitor asks for it again.
func (c *Controller) LinkedIDs(ctx context.Context, text string, kind markdown.Kind) ([]string, error) {
	if len(text) < note.LargeBody {
		return markdown.IDs(text, kind), nil
	}
	key := linkKey{sha256.Sum256([]byte(text)), kind}
	if ids, ok := c.links.get(key); ok {
		return ids, nil
	}
	release, err := c.Reserve(ctx, Parsing, len(text))
	if err != nil {
		return nil, err
	}
	defer release()
	if ids, ok := c.links.get(key); ok { // another request has parsed it meanwhile
		return ids, nil
	}
	ids := markdown.IDs(text, kind)
	c.links.put(key, ids)
	return ids, nil
}

type linkKey struct {
	text [sha256.Size]byte
	kind markdown.Kind
}

// linkCache starts again when it is full.
type linkCache struct {
	mu   sync.Mutex
	ids  map[linkKey][]string
	size int
}

func (c *linkCache) get(key linkKey) ([]string, bool) {
	c.mu.Lock()
	defer c.mu.Unlock()
	ids, ok := c.ids[key]
	return slices.Clone(ids), ok
}

func (c *linkCache) put(key linkKey, ids []string) {
	c.mu.Lock()
	defer c.mu.Unlock()
	if c.ids == nil || c.size > maxCachedIDs {
		c.ids = map[linkKey][]string{}
		c.size = 0
	}
	c.ids[key] = slices.Clone(ids)
	c.size += 1 + len(ids)
}
