// amqp091-go, with the roles `plain` and `limited` of amqp.mjs. It runs in the module of ../drivers.
package main

import (
	"context"
	"errors"
	"log"
	"net/http"
	"os"
	"sync"
	"time"

	amqp "github.com/rabbitmq/amqp091-go"
)

var (
	lock    sync.Mutex
	channel *amqp.Channel
	item    = amqp.Publishing{Body: []byte("item")}
)

func main() {
	publish := limited
	if os.Args[1] == "plain" {
		if err := open(amqp.Config{}); err != nil {
			log.Fatal(err)
		}
		publish = func() error { return channel.Publish("", "items", false, false, item) }
	}
	http.HandleFunc("/", func(w http.ResponseWriter, request *http.Request) {
		if request.URL.Path == "/publish" && publish() != nil {
			w.WriteHeader(http.StatusBadGateway)
		}
	})
	log.Fatal(http.ListenAndServe("127.0.0.1:"+os.Getenv("PORT"), nil))
}

func open(config amqp.Config) error {
	connection, err := amqp.DialConfig(os.Getenv("broker"), config)
	if err == nil {
		channel, err = connection.Channel()
	}
	return err
}

// limited connects if it has no connection, and waits 800 ms for the confirm.
func limited() error {
	confirmation, err := send()
	if err != nil {
		return err
	}
	ctx, cancel := context.WithTimeout(context.Background(), 800*time.Millisecond)
	defer cancel()
	if isAcked, _ := confirmation.WaitContext(ctx); !isAcked {
		return errors.New("not confirmed")
	}
	return nil
}

func send() (*amqp.DeferredConfirmation, error) {
	lock.Lock()
	defer lock.Unlock()
	if channel == nil || channel.IsClosed() {
		if err := open(amqp.Config{Dial: amqp.DefaultDial(1200 * time.Millisecond)}); err != nil {
			return nil, err
		}
		if err := channel.Confirm(false); err != nil {
			return nil, err
		}
	}
	return channel.PublishWithDeferredConfirm("", "items", false, false, item)
}
