// Package authenticator speaks the protocols of second factors: TOTP with apps, and WebAuthn with
// browsers. It keeps no state. Imports pquerna/otp, go-webauthn and the packages factor and person.
package authenticator

import (
	"bytes"
	"fmt"
	"image/png"
	"time"

	"github.com/pquerna/otp/hotp"
	"github.com/pquerna/otp/totp"

	"noteworks.dev/services/user/internal/factor"
	"noteworks.dev/services/user/internal/person"
)

const (
	period      = 30 // seconds; with six digits and SHA-1, it is what every app knows
	pictureSize = 400
)

// Apps implements factor.Apps.
type Apps struct{}

// Offer implements factor.Apps.
func (Apps) Offer(at factor.Site, p person.Person) (factor.Offer, error) {
	key, err := totp.Generate(totp.GenerateOpts{Issuer: "Noteworks", AccountName: string(p.Email) + " (" + at.Host + ")", Period: period})
	if err != nil {
		return factor.Offer{}, fmt.Errorf("create a secret for an app: %w", err)
	}
	var picture bytes.Buffer
	drawn, err := key.Image(pictureSize, pictureSize)
	if err == nil {
		err = png.Encode(&picture, drawn)
	}
	if err != nil {
		return factor.Offer{}, fmt.Errorf("draw the QR code: %w", err)
	}
	return factor.Offer{Secret: key.Secret(), URL: key.URL(), Picture: picture.Bytes()}, nil
}

// Step implements factor.Apps. The app's clock may be one interval ahead or behind.
func (Apps) Step(secret, code string, now time.Time) int64 {
	present := now.Unix() / period
	for step := present + 1; step >= present-1; step-- {
		if hotp.Validate(code, uint64(step), secret) {
			return step
		}
	}
	return 0
}
