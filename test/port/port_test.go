package port_test

import (
	"net"
	"runtime"
	"testing"

	"noteworks.dev/test/port"
)

func listen(t *testing.T, address string) (bound string) {
	t.Helper()
	l, err := net.Listen("tcp", address)
	if err != nil {
		t.Fatal(err)
	}
	defer l.Close()
	return l.Addr().String()
}

func TestOnlyAServerThatNamesAReservedPortGetsIt(t *testing.T) {
	t.Parallel()
	reserved := map[string]bool{}
	for range 100 {
		address, err := port.ReserveAddress()
		if err != nil {
			t.Fatal(err)
		}
		if conn, err := net.Dial("tcp", address); err == nil {
			t.Fatalf("%s accepts connections without a server", conn.RemoteAddr())
		}
		listen(t, address)
		listen(t, address) // a restart
		reserved[address] = true
	}
	runtime.GC()
	for range 2000 { // without the reservation, about 20 would hit
		if address := listen(t, port.Address(0)); reserved[address] {
			t.Fatalf("%s was given to somebody else", address)
		}
	}
}
