// A gRPC server and client with grpc-go. test/integration/tap/grpc.test.ts describes the orders and the messages.
package main

import (
	"bytes"
	"context"
	"fmt"
	"io"
	"net"
	"strconv"
	"strings"
	"sync"
	"time"

	"google.golang.org/grpc"
	"google.golang.org/grpc/codes"
	"google.golang.org/grpc/credentials/insecure"
	"google.golang.org/grpc/status"
)

var grpcChannel *grpc.ClientConn

type rawCodec struct{}

func (rawCodec) Name() string                  { return "proto" }
func (rawCodec) Marshal(v any) ([]byte, error) { return v.([]byte), nil }
func (rawCodec) Unmarshal(data []byte, v any) error {
	*v.(*[]byte) = bytes.Clone(data)
	return nil
}

func carryOutGrpc(verb string, fields []string) (text string, err error) {
	switch verb {
	case "serve":
		listener, err := net.Listen("tcp", "127.0.0.1:0")
		if err != nil {
			return "", err
		}
		go grpc.NewServer(grpc.ForceServerCodec(rawCodec{}), grpc.UnknownServiceHandler(serveGrpc)).Serve(listener)
		return strconv.Itoa(listener.Addr().(*net.TCPAddr).Port), nil
	case "connect":
		if grpcChannel != nil {
			grpcChannel.Close()
		}
		grpcChannel, err = grpc.NewClient("passthrough:///127.0.0.1:"+fields[0], grpc.WithNoProxy(),
			grpc.WithTransportCredentials(insecure.NewCredentials()), grpc.WithDefaultServiceConfig(fields[1]),
			grpc.WithDefaultCallOptions(grpc.ForceCodec(rawCodec{})))
		return "", err
	}
	results := make([]string, len(fields))
	var calls sync.WaitGroup
	for at, call := range fields {
		calls.Go(func() { results[at] = callGrpc(strings.Split(call, " ")) })
	}
	calls.Wait()
	return strings.Join(results, " "), nil
}

func serveGrpc(_ any, stream grpc.ServerStream) error {
	for {
		var message []byte
		if err := stream.RecvMsg(&message); err == io.EOF {
			return nil
		} else if err != nil {
			return err
		}
		verb, number := wordsOf(string(message))
		switch verb {
		case "fail":
			return status.Error(codes.Code(number), "failed")
		case "get":
			message = make([]byte, number)
		}
		if err := stream.SendMsg(message); err != nil {
			return err
		}
	}
}

func callGrpc(words []string) string {
	deadlineMs, _ := strconv.Atoi(words[1])
	limited, cancel := context.WithTimeout(context.Background(), time.Duration(deadlineMs)*time.Millisecond)
	defer cancel()
	isStream := words[0] == "Chat"
	stream, err := grpcChannel.NewStream(limited, &grpc.StreamDesc{ClientStreams: isStream, ServerStreams: isStream}, "/shop.v1.Shop/"+words[0])
	if err == nil {
		go func() {
			for _, message := range words[2:] {
				if verb, number := wordsOf(message); verb == "put" {
					message = strings.Repeat("x", number)
				}
				stream.SendMsg([]byte(message))
			}
			if isStream {
				stream.CloseSend()
			}
		}()
	}
	received := 0
	for err == nil {
		var message []byte
		err = stream.RecvMsg(&message)
		received += len(message)
	}
	if err == io.EOF {
		return fmt.Sprint("0:", received)
	}
	return fmt.Sprint(int(status.Code(err)))
}

func wordsOf(message string) (string, int) {
	verb, digits, _ := strings.Cut(message, "=")
	number, _ := strconv.Atoi(digits)
	return verb, number
}
