package raft

import "6.5840/netsplit/lab"

// Persister belongs to the package `raft` in the course's older layout.
type Persister = lab.Persister
