package extract

import (
	"bytes"
	"io"
	"runtime/debug"
	"strings"
	"time"

	"github.com/klippa-app/go-pdfium"
	"github.com/klippa-app/go-pdfium/requests"
	"github.com/klippa-app/go-pdfium/webassembly"
	"github.com/tetratelabs/wazero"
	"github.com/tetratelabs/wazero/api"
	"github.com/tetratelabs/wazero/experimental"
)

type pdfLibrary struct{ pdfium.Pdfium }

func startPDFium(cache string) (pdfLibrary, error) {
	config := wazero.NewRuntimeConfig().
		WithCoreFeatures(api.CoreFeaturesV2 | experimental.CoreFeaturesExceptionHandling)
	if cache != "" {
		compiled, err := wazero.NewCompilationCacheWithDir(cache)
		if err != nil {
			return pdfLibrary{}, err
		}
		config = config.WithCompilationCache(compiled)
	}
	pool, err := webassembly.Init(webassembly.Config{
		MaxTotal: 1, RuntimeConfig: config, Stdout: io.Discard, Stderr: io.Discard,
		FSConfig: wazero.NewFSConfig(), // without it, the library mounts the whole file system
	})
	if err != nil {
		return pdfLibrary{}, err
	}
	debug.FreeOSMemory() // of the compiler
	instance, err := pool.GetInstance(time.Hour)
	return pdfLibrary{instance}, err
}

// read goes on after a page that cannot be read.
func (l pdfLibrary) read(content []byte, w *writer) error {
	opened, err := l.OpenDocument(&requests.OpenDocument{
		FileReader: bytes.NewReader(content), FileReaderSize: int64(len(content)),
	})
	if err != nil {
		return err
	}
	pages, err := l.FPDF_GetPageCount(&requests.FPDF_GetPageCount{Document: opened.Document})
	if err != nil {
		return err
	}
	// PDFium marks a hyphen at the end of a line, and joins the lines.
	tidy := strings.NewReplacer("\x02", "", "\ufffe", "", "\u00ad", "", "\r\n", "\n")
	for index := range pages.PageCount {
		at := requests.Page{ByIndex: &requests.PageByIndex{Document: opened.Document, Index: index}}
		page, failure := l.GetPageText(&requests.GetPageText{Page: at})
		if failure != nil {
			err = failure
			continue
		}
		w.begin(Part{Page: index + 1})
		w.write(tidy.Replace(page.Text))
	}
	return err
}
