// Package stdout keeps standard output for messages, and sends the student's printed lines to standard error.
//
// It imports only `os`, so Go initializes it before a student's package can give standard output to a logger.
package stdout

import "os"

// Messages is the real standard output.
var Messages = os.Stdout

func init() {
	os.Stdout = os.Stderr
}
