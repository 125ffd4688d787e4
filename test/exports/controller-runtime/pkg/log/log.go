package log

import "github.com/go-logr/logr"

var Log = logr.Discard()
