// grpc-go, with the roles `clients` and `middle` of grpc.mjs. It runs in the module of ../drivers.
package main

import (
	"context"
	"log"
	"net"
	"net/http"
	"os"
	"time"

	"google.golang.org/grpc"
	"google.golang.org/grpc/credentials/insecure"
	"google.golang.org/grpc/keepalive"
)

const retrying = `{"methodConfig": [{"name": [{}], "timeout": "2.5s", "retryPolicy": {"maxAttempts": 3,
	"initialBackoff": "0.1s", "maxBackoff": "1s", "backoffMultiplier": 2,
	"retryableStatusCodes": ["UNAVAILABLE", "RESOURCE_EXHAUSTED"]}}]}`
const waiting = `{"methodConfig": [{"name": [{}], "timeout": "1.2s", "waitForReady": true}]}`

// textCodec sends the same bytes for each message, and reads none.
type textCodec struct{}

func (textCodec) Name() string                { return "proto" }
func (textCodec) Marshal(any) ([]byte, error) { return []byte("item"), nil }
func (textCodec) Unmarshal([]byte, any) error { return nil }

func main() {
	listener, err := net.Listen("tcp", "127.0.0.1:"+os.Getenv("PORT"))
	if err != nil {
		log.Fatal(err)
	}
	if os.Args[1] == "middle" {
		log.Fatal(middle().Serve(listener))
	}
	route("plain")
	route("retrying", grpc.WithDefaultServiceConfig(retrying))
	route("waiting", grpc.WithDefaultServiceConfig(waiting))
	route("pinging", grpc.WithKeepaliveParams(keepalive.ClientParameters{Time: 10 * time.Second, Timeout: time.Second}))
	http.HandleFunc("/", func(http.ResponseWriter, *http.Request) {})
	log.Fatal(http.Serve(listener, nil))
}

func connect(name string, options ...grpc.DialOption) *grpc.ClientConn {
	channel, err := grpc.NewClient("passthrough:///"+os.Getenv(name), append(options, grpc.WithNoProxy(),
		grpc.WithTransportCredentials(insecure.NewCredentials()), grpc.WithDefaultCallOptions(grpc.ForceCodec(textCodec{})))...)
	if err != nil {
		log.Fatal(err)
	}
	return channel
}

func route(name string, options ...grpc.DialOption) {
	channel := connect(name, options...)
	http.HandleFunc("/"+name, func(w http.ResponseWriter, _ *http.Request) {
		if channel.Invoke(context.Background(), "/shop.Items/Get", "", new(string)) != nil {
			w.WriteHeader(http.StatusBadGateway)
		}
	})
}

func middle() *grpc.Server {
	store := connect("store")
	return grpc.NewServer(grpc.ForceServerCodec(textCodec{}), grpc.UnknownServiceHandler(func(_ any, stream grpc.ServerStream) error {
		method, _ := grpc.MethodFromServerStream(stream)
		ctx := context.Background()
		if method == "/shop.Items/Pass" {
			ctx = stream.Context()
		}
		if err := store.Invoke(ctx, method, "", new(string)); err != nil {
			return err
		}
		return stream.SendMsg("")
	}))
}
