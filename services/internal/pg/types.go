package pg

import (
	"context"
	"encoding/binary"
	"errors"
	"slices"
	"time"

	"github.com/google/uuid"
	"github.com/jackc/pgx/v5"
	"github.com/jackc/pgx/v5/pgtype"
)

// registerTypes changes pgx's type mapping: times are returned in UTC, whatever the machine's zone,
// and UUIDs are strings, also in arrays.
func registerTypes(_ context.Context, conn *pgx.Conn) error {
	types := conn.TypeMap()
	types.RegisterType(&pgtype.Type{Name: "timestamptz", OID: pgtype.TimestamptzOID, Codec: &pgtype.TimestamptzCodec{ScanLocation: time.UTC}})
	one, _ := types.TypeForOID(pgtype.UUIDOID) // pgx always has it
	types.RegisterType(&pgtype.Type{Name: "_uuid", OID: pgtype.UUIDArrayOID, Codec: uuidArray{&pgtype.ArrayCodec{ElementType: one}}})
	text, _ := types.TypeForOID(pgtype.TextOID)
	types.RegisterType(&pgtype.Type{Name: "_text", OID: pgtype.TextArrayOID, Codec: textArray{&pgtype.ArrayCodec{ElementType: text}}})
	return nil
}

// Texts is a text[] parameter with long texts or nulls.
type Texts = pgtype.FlatArray[*string]

// textArray makes room for all of Texts at once. By default pgx's buffer grows with each of
// them, which allocates five times their size.
type textArray struct{ *pgtype.ArrayCodec }

// PlanEncode implements pgtype.Codec.
func (c textArray) PlanEncode(m *pgtype.Map, oid uint32, format int16, value any) pgtype.EncodePlan {
	plan := c.ArrayCodec.PlanEncode(m, oid, format, value)
	if _, texts := value.(Texts); texts && plan != nil {
		return encodeTexts{plan}
	}
	return plan
}

type encodeTexts struct{ next pgtype.EncodePlan }

// Encode implements pgtype.EncodePlan.
func (e encodeTexts) Encode(value any, buf []byte) ([]byte, error) {
	const header, length = 20, 4 // bytes of the array, and before each text
	texts, _ := value.(Texts)    // PlanEncode has checked the type
	size := header + length*len(texts)
	for _, text := range texts {
		if text != nil {
			size += len(*text)
		}
	}
	return e.next.Encode(value, slices.Grow(buf, size+size/4)) // more parameters may follow
}

// uuidArray sends a []string for a uuid[] as 16 bytes each. By default pgx fails first, with an
// expensive error that quotes all values, and then sends text, which the server must parse.
type uuidArray struct{ *pgtype.ArrayCodec }

// PlanEncode implements pgtype.Codec.
func (c uuidArray) PlanEncode(m *pgtype.Map, oid uint32, format int16, value any) pgtype.EncodePlan {
	if _, texts := value.([]string); texts && format == pgtype.BinaryFormatCode {
		return encodeUUIDs{}
	}
	return c.ArrayCodec.PlanEncode(m, oid, format, value)
}

type encodeUUIDs struct{}

var errNoUUID = errors.New("not a UUID")

// Encode appends one dimension with lower bound 1 and without nulls, in the format of PostgreSQL's
// array_recv. For a text that is not a UUID it returns an error, and pgx then sends text, which the
// server rejects.
func (encodeUUIDs) Encode(value any, buf []byte) ([]byte, error) {
	texts, _ := value.([]string) // PlanEncode has checked the type
	dimensions := uint32(1)
	if len(texts) == 0 {
		dimensions = 0
	}
	buf = binary.BigEndian.AppendUint32(buf, dimensions)
	buf = binary.BigEndian.AppendUint32(buf, 0)
	buf = binary.BigEndian.AppendUint32(buf, pgtype.UUIDOID)
	if len(texts) == 0 {
		return buf, nil
	}
	buf = binary.BigEndian.AppendUint32(buf, uint32(len(texts))) //nolint:gosec // a statement is shorter than 4 GB
	buf = binary.BigEndian.AppendUint32(buf, 1)
	for _, text := range texts {
		id, err := uuid.Parse(text)
		if err != nil {
			return nil, errNoUUID
		}
		buf = binary.BigEndian.AppendUint32(buf, uint32(len(id)))
		buf = append(buf, id[:]...)
	}
	return buf, nil
}
