// Answers each request, after a call to BACK if that is set.
package main

import (
	"log"
	"net/http"
	"os"
	"time"
)

func main() {
	back, client := os.Getenv("BACK"), http.Client{Timeout: time.Second}
	handle := func(w http.ResponseWriter, _ *http.Request) {
		if back == "" {
			return
		}
		answer, err := client.Get("http://" + back)
		if err != nil {
			w.WriteHeader(http.StatusBadGateway)
			return
		}
		answer.Body.Close()
	}
	log.Fatal(http.ListenAndServe("127.0.0.1:"+os.Getenv("PORT"), http.HandlerFunc(handle)))
}
