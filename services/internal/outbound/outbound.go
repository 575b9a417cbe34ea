// Package outbound is the HTTP client for addresses that people or strangers choose.
//
// It promises:
//   - It connects only to public addresses and to the private networks that the installation allows. The
//     check is on the address of each connection, so a name that later leads elsewhere gains nothing.
//   - It follows no redirect and uses no proxy, because both would connect without that check.
//
// Imports the standard library only.
package outbound

import (
	"errors"
	"net"
	"net/http"
	"net/netip"
	"slices"
	"syscall"
	"time"
)

// ErrPrivate means that an address is neither public nor allowed. Nothing was sent to it.
var ErrPrivate = errors.New("the address is private")

// Config is a part of a service's settings.
type Config struct {
	// Private are the networks that may be reached although they are not public.
	Private []netip.Prefix `env:"OUTBOUND_PRIVATE_NETWORKS" should:"networks separated by commas, such as 10.1.0.0/16,127.0.0.1/32"`
}

// Client returns a client whose requests end after timeout. A redirect is returned as the response.
func (c Config) Client(timeout time.Duration) *http.Client {
	const maxHeaders, maxIdle = 32 << 10, 100
	dialer := &net.Dialer{Control: func(_, address string, _ syscall.RawConn) error {
		if to, err := netip.ParseAddrPort(address); err != nil || !c.Allows(to.Addr()) {
			return ErrPrivate
		}
		return nil
	}}
	return &http.Client{
		Timeout:       timeout,
		CheckRedirect: func(*http.Request, []*http.Request) error { return http.ErrUseLastResponse },
		Transport: &http.Transport{
			DialContext: dialer.DialContext, ForceAttemptHTTP2: true, DisableCompression: true, TLSHandshakeTimeout: timeout,
			MaxResponseHeaderBytes: maxHeaders, MaxIdleConns: maxIdle, IdleConnTimeout: time.Minute,
		},
	}
}

// Allows reports whether the client connects to an address.
func (c Config) Allows(ip netip.Addr) bool {
	ip = ip.WithZone("").Unmap()
	if netip.MustParsePrefix("64:ff9b::/96").Contains(ip) { // NAT64 leads to the IPv4 address at its end
		ip = netip.AddrFrom4([4]byte(ip.AsSlice()[12:]))
	}
	return public(ip) || slices.ContainsFunc(c.Private, func(p netip.Prefix) bool { return p.Contains(ip) })
}

func public(ip netip.Addr) bool {
	within := func(network string) bool { return netip.MustParsePrefix(network).Contains(ip) }
	if ip.Is6() {
		return within("2000::/3") && !slices.ContainsFunc([]string{
			"2001::/23", "2002::/16", // tunnels to IPv4
			"2001:db8::/32", "3fff::/20", // examples
		}, within)
	}
	return ip.IsGlobalUnicast() && !ip.IsPrivate() && !slices.ContainsFunc([]string{
		"0.0.0.0/8", "192.0.0.0/24", "240.0.0.0/4", // reserved
		"100.64.0.0/10", "198.18.0.0/15", // inside providers and clusters
		"192.0.2.0/24", "198.51.100.0/24", "203.0.113.0/24", // examples
		"168.63.129.16/32", // the host of a machine in Azure
	}, within)
}
