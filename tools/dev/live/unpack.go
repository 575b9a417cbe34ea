//go:build linux

package main

import (
	"errors"
	"fmt"
	"io"
	"net"
	"path"
	"strings"
)

// unpack installs the web app of an archive in site. It sends any other file to the process that listens
// on socket, and waits until it runs.
func unpack(archive io.Reader, socket, site string) error {
	return eachFile(archive, func(name string, content io.Reader) error {
		if path.Base(name) == siteArchive {
			return installSite(content, site)
		}
		return send(content, socket)
	})
}

func send(program io.Reader, socket string) error {
	conn, err := net.Dial("unix", socket) //nolint:noctx // a local socket
	if err != nil {
		return err
	}
	defer func() { _ = conn.Close() }()
	to, ok := conn.(*net.UnixConn)
	if !ok {
		return errors.New("not a Unix socket")
	}
	if _, err := io.Copy(to, program); err != nil {
		return err
	}
	if err := to.CloseWrite(); err != nil {
		return err
	}
	answer, err := io.ReadAll(to)
	if err != nil {
		return err
	}
	if said := strings.TrimSpace(string(answer)); said != running {
		return fmt.Errorf("not started: %s", said)
	}
	return nil
}
