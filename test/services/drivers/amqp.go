// Carries out orders with amqp091-go. test/integration/tap/amqp-drivers.test.ts describes the orders.
package main

import (
	"errors"
	"fmt"
	"net"
	"strings"

	amqp "github.com/rabbitmq/amqp091-go"
)

type amqpPeer struct {
	socket     net.Conn
	connection *amqp.Connection
	channel    *amqp.Channel
	closed     chan *amqp.Error
	blocks     chan amqp.Blocking
	returns    chan amqp.Return
	inbox      <-chan amqp.Delivery
	latest     amqp.Delivery
}

var broker amqpPeer

func carryOutAmqp(verb string, fields []string) (string, error) {
	text, err := broker.carryOut(verb, append(fields, "", ""))
	if err == nil {
		return text, nil
	}
	var reason *amqp.Error
	if verb == "connect" {
		errors.As(err, &reason)
	} else {
		reason = <-broker.closed
	}
	// The library also has codes for what happens to its socket.
	if reason != nil && (reason.Server || verb == "connect") {
		return fmt.Sprint("closed ", reason.Code), nil
	}
	return "closed", nil
}

func (peer *amqpPeer) carryOut(verb string, fields []string) (text string, err error) {
	switch verb {
	case "connect":
		err = peer.connect(fields[0], fields[1], fields[2], fields[3])
	case "declare":
		_, err = peer.channel.QueueDeclare(fields[0], true, false, false, false, nil)
	case "publish":
		return peer.publish(fields[0], fields[1], fields[2])
	case "consume":
		if err = peer.channel.Qos(10, 0, false); err == nil {
			peer.inbox, err = peer.channel.Consume(fields[0], "", fields[1] == "auto", false, false, false, nil)
		}
	case "next":
		message, isOpen := <-peer.inbox
		if !isOpen {
			return "", amqp.ErrClosed
		}
		text = peer.textOf(message)
	case "get":
		message, isFound, err := peer.channel.Get(fields[0], false)
		if !isFound {
			return "empty", err
		}
		text = peer.textOf(message)
	case "ack":
		err = peer.latest.Ack(fields[0] == "multiple")
	case "nack":
		err = peer.latest.Nack(false, fields[0] == "requeue")
	case "commit":
		err = peer.channel.TxCommit()
	case "rollback":
		err = peer.channel.TxRollback()
	case "notices":
		var heard []string
		for len(peer.blocks) > 0 {
			heard = append(heard, map[bool]string{true: "blocked", false: "unblocked"}[(<-peer.blocks).Active])
		}
		text = strings.Join(heard, ",")
	case "close":
		err = peer.connection.Close()
	}
	return text, err
}

func (peer *amqpPeer) connect(port, mode, password, heartbeat string) (err error) {
	if peer.socket != nil {
		peer.socket.Close()
	}
	if password == "" {
		password = "guest"
	}
	if heartbeat == "" {
		heartbeat = "0"
	}
	dial := func(network, address string) (socket net.Conn, err error) {
		peer.socket, err = net.Dial(network, address)
		return peer.socket, err
	}
	url := fmt.Sprintf("amqp://guest:%s@127.0.0.1:%s/?heartbeat=%s", password, port, heartbeat)
	if peer.connection, err = amqp.DialConfig(url, amqp.Config{Dial: dial}); err != nil {
		return err
	}
	if peer.channel, err = peer.connection.Channel(); err != nil {
		return err
	}
	peer.blocks = peer.connection.NotifyBlocked(make(chan amqp.Blocking, 10))
	peer.closed = peer.channel.NotifyClose(make(chan *amqp.Error, 1))
	peer.returns = peer.channel.NotifyReturn(make(chan amqp.Return, 10))
	switch mode {
	case "confirms":
		return peer.channel.Confirm(false)
	case "transactions":
		return peer.channel.Tx()
	}
	return nil
}

func (peer *amqpPeer) publish(exchange, key, body string) (string, error) {
	message := amqp.Publishing{Body: []byte(body), DeliveryMode: amqp.Persistent}
	confirm, err := peer.channel.PublishWithDeferredConfirm(exchange, key, true, false, message)
	if confirm == nil {
		return "", err
	}
	isTaken := confirm.Wait()
	switch {
	case peer.channel.IsClosed():
		return "", amqp.ErrClosed
	case !isTaken:
		return "nack", nil
	case len(peer.returns) > 0:
		<-peer.returns
		return "returned", nil
	}
	return "", nil
}

func (peer *amqpPeer) textOf(message amqp.Delivery) string {
	peer.latest = message
	if message.Redelivered {
		return string(message.Body) + " again"
	}
	return string(message.Body)
}
