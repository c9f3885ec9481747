// Package labrpc takes the place of the course's simulated network.
package labrpc

import "6.5840/netsplit/lab"

// ClientEnd leads to one server.
type ClientEnd struct {
	server string
}

// EndTo returns the end that leads to a server such as `n1`.
func EndTo(server string) *ClientEnd {
	return &ClientEnd{server}
}

// Call sends an RPC, and returns whether its reply has come within a second.
func (end *ClientEnd) Call(serviceMethod string, args interface{}, reply interface{}) bool {
	return lab.Call(end.server, serviceMethod, args, reply)
}
