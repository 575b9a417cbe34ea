package plan

import (
	"fmt"

	"noteworks.dev/operator/api/v1alpha1"
	"noteworks.dev/services/noteworks/retention"
)

// Folder is what a workspace's folder in its backup storage means.
type Folder struct {
	Meaning Meaning
	// Archive is the one to recover from. It is nil unless the meaning is Recoverable.
	Archive *v1alpha1.Archive
	// Message is a clause for people.
	Message string
}

// Meaning is empty until the folder has been listed.
type Meaning string

// Values of Meaning. Only a person can decide about a folder that is Unknown.
const (
	Nothing          Meaning = "nothing"
	DeletedOnPurpose Meaning = "deleted on purpose"
	Recoverable      Meaning = "recoverable"
	Unknown          Meaning = "unknown"
)

// ShowsEarlierData reports whether the workspace may have had notes that nobody chose to delete.
func (f Folder) ShowsEarlierData() bool { return f.Meaning == Recoverable || f.Meaning == Unknown }

// FolderOf interprets a listing for the data with the identity dataID, or for any data if that is empty.
// The meaning is unknown if the folder cannot be listed, if its newest file is unreadable or was written before a
// recovery, or if two installations have written in turn. An unknown folder never closes a workspace that has its
// data, and stops no backup.
func FolderOf(list *v1alpha1.Archives, dataID string) Folder {
	switch {
	case list == nil:
		return Folder{Message: "its archives are not listed yet"}
	case list.Error != "":
		return Folder{Unknown, nil, "its archives cannot be listed (" + list.Error + ")"}
	}
	for _, a := range list.Items {
		switch {
		case dataID == "" && list.DeletedAt != nil && !a.Time.After(list.DeletedAt.Time):
			return Folder{DeletedOnPurpose, nil, "it was deleted on purpose after its newest archive"}
		case a.Error != "":
			return Folder{Unknown, nil, a.Name + " cannot be read (" + a.Error + "), and may have its newest notes"}
		case dataID != "" && !retention.SameData(a.DataID, dataID):
		case retention.HasPurpose(a.Name, retention.BeforeRecovery):
			return Folder{Unknown, nil, "its newest archive " + a.Name + " has notes that somebody chose to replace"}
		case alternate(list, a):
			return Folder{Unknown, nil, "two installations write its archives in turn, so the newest may be a copy's"}
		default:
			return Folder{Recoverable, &a, fmt.Sprintf("the newest archive is %s, with %d notes", a.Name, a.Notes)}
		}
	}
	switch {
	case list.Omitted > 0:
		return Folder{Unknown, nil, "the newest archives have other data, and the list has no room for the rest"}
	case len(list.Items) > 0:
		return Folder{Nothing, nil, "there are only archives of other data"}
	}
	return Folder{Nothing, nil, "there is no archive"}
}

func alternate(list *v1alpha1.Archives, newest v1alpha1.Archive) bool {
	convert := func(a v1alpha1.Archive) retention.Archive {
		return retention.Archive{Name: a.Name, Time: a.Time.Time, DataID: a.DataID, Installation: a.Installation}
	}
	all := make([]retention.Archive, len(list.Items))
	for i, a := range list.Items {
		all[i] = convert(a)
	}
	return retention.Alternate(all, convert(newest), list.Installation)
}

// IgnoreEarlierArchives is the annotation of a NoteWorkspace by which a person keeps its new data.
const IgnoreEarlierArchives = "noteworks.dev/ignore-earlier-archives"

// EarlierArchive returns the newest archive of the data that a workspace had before it began anew, as after a wrong
// prefix, or nil. It is also nil once a person has decided: by a deletion, a recovery or the annotation.
func EarlierArchive(ws *v1alpha1.NoteWorkspace, list *v1alpha1.Archives, dataID string) *v1alpha1.Archive {
	isRecovered := ws.Spec.Recover != nil && dataID != string(ws.UID)
	if list == nil || dataID == "" || isRecovered || ws.Annotations[IgnoreEarlierArchives] == "true" {
		return nil
	}
	for _, a := range list.Items {
		if list.DeletedAt != nil && !a.Time.After(list.DeletedAt.Time) {
			return nil
		}
		isOther := !retention.SameData(a.DataID, dataID)
		if a.Error != "" { // its data is unknown
			isOther = a.Time.Before(&ws.CreationTimestamp)
		}
		if isOther {
			return &a
		}
		if retention.HasPurpose(a.Name, retention.AfterRecovery) { // it outlasts the object and its request
			return nil
		}
	}
	return nil
}
