// Go's net/http. `GET /NAME` makes one call with the client NAME, to the URL in the variable of that name.
package main

import (
	"context"
	"io"
	"log"
	"net"
	"net/http"
	"os"
	"time"
)

func main() {
	route("go_default", &http.Client{}, false)
	route("go_timeout", &http.Client{Timeout: 800 * time.Millisecond}, false)
	route("go_header", &http.Client{Transport: &http.Transport{
		DialContext:           (&net.Dialer{Timeout: 1100 * time.Millisecond}).DialContext,
		ResponseHeaderTimeout: 600 * time.Millisecond,
		IdleConnTimeout:       1500 * time.Millisecond,
	}}, false)
	route("go_context", &http.Client{}, true)
	log.Fatal(http.ListenAndServe("127.0.0.1:"+os.Getenv("PORT"), nil))
}

// route serves /name. With cancels, the call ends when the incoming request does.
func route(name string, client *http.Client, cancels bool) {
	http.HandleFunc("/"+name, func(w http.ResponseWriter, incoming *http.Request) {
		ctx := context.Background()
		if cancels {
			ctx = incoming.Context()
		}
		if !succeeds(ctx, client, os.Getenv(name)+"/item") {
			w.WriteHeader(http.StatusBadGateway)
		}
	})
}

func succeeds(ctx context.Context, client *http.Client, url string) bool {
	request, _ := http.NewRequestWithContext(ctx, http.MethodGet, url, nil)
	response, err := client.Do(request)
	if err != nil {
		return false
	}
	defer response.Body.Close()
	_, err = io.ReadAll(response.Body)
	return err == nil && response.StatusCode == http.StatusOK
}
