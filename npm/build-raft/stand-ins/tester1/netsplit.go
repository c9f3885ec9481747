// Package tester has what a Raft uses of the course's package of that name. Annotations become printed lines.
package tester

import (
	"fmt"
	"time"

	"6.5840/netsplit/lab"
)

type Persister = lab.Persister

func Annotate(tag, title, details string) { fmt.Printf("%s: %s %s\n", tag, title, details) }

func AnnotatePointColor(tag, title, details, _ string)      { Annotate(tag, title, details) }
func AnnotateContinuous(tag, title, details string)         { Annotate(tag, title, details) }
func AnnotateContinuousColor(tag, title, details, _ string) { Annotate(tag, title, details) }
func AnnotateContinuousEnd(string)                          {}
func AnnotateInfo(title, details string)                    { Annotate("Info", title, details) }

func GetAnnotateTimestamp() int64                                 { return time.Now().UnixNano() }
func AnnotateInterval(tag string, _ int64, title, details string) { Annotate(tag, title, details) }
func AnnotateIntervalColor(tag string, _ int64, title, details, _ string) {
	Annotate(tag, title, details)
}
func AnnotateInfoInterval(_ int64, title, details string) { AnnotateInfo(title, details) }

// These names are those of 2026.

func AnnotatePoint(tag, title, details string)                 { Annotate(tag, title, details) }
func GetAnnotatorTimestamp() int64                             { return GetAnnotateTimestamp() }
func PostAnnotatorInfoInterval(_ int64, title, details string) { AnnotateInfo(title, details) }
