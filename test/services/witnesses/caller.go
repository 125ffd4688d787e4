// Calls the store up to twice for each request, with a timeout of 300 ms, and checks its health every 170 ms.
package main

import (
	"fmt"
	"io"
	"net/http"
	"os"
	"time"
)

var client = http.Client{Timeout: 300 * time.Millisecond}
var notes, _ = os.OpenFile("go.jsonl", os.O_APPEND|os.O_CREATE|os.O_WRONLY, 0o644)

// A health check is attempt 0.
func call(path string, attempt int) bool {
	began, ending := time.Now(), "answer"
	if answer, err := client.Get(os.Getenv("STORE") + path); err == nil {
		io.Copy(io.Discard, answer.Body)
		answer.Body.Close()
	} else if os.IsTimeout(err) {
		ending = "timeout"
	} else {
		ending = "error"
	}
	fmt.Fprintf(notes, `{"atMs":%d,"tookMs":%d,"attempt":%d,"ending":%q}`+"\n",
		began.UnixMilli(), time.Since(began).Milliseconds(), attempt, ending)
	return ending == "answer"
}

func main() {
	go func() {
		for range time.Tick(170 * time.Millisecond) {
			go call("/status", 0)
		}
	}()
	http.ListenAndServe("127.0.0.1:"+os.Getenv("PORT"), http.HandlerFunc(func(w http.ResponseWriter, _ *http.Request) {
		if !call("/item", 1) && !call("/item", 2) {
			w.WriteHeader(http.StatusGatewayTimeout)
		}
	}))
}
