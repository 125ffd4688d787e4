// Carries out orders with go-amqp. test/integration/tap/amqp-drivers.test.ts describes the orders.
package main

import (
	"errors"
	"net"

	amqp "github.com/Azure/go-amqp"
)

type amqp1Peer struct {
	socket     net.Conn
	connection *amqp.Conn
	session    *amqp.Session
	receiver   *amqp.Receiver
	latest     *amqp.Message
	mode       amqp.SenderSettleMode
}

var broker1 amqp1Peer

func carryOutAmqp1(verb string, fields []string) (string, error) {
	text, err := broker1.carryOut(verb, append(fields, "guest"))
	var reason *amqp.ConnError
	if errors.As(err, &reason) && reason.RemoteErr != nil {
		return "closed " + string(reason.RemoteErr.Condition), nil
	}
	if err != nil {
		return "closed", nil
	}
	return text, nil
}

func settleMode(isSettled bool) amqp.SenderSettleMode {
	if isSettled {
		return amqp.SenderSettleModeSettled
	}
	return amqp.SenderSettleModeUnsettled
}

func (peer *amqp1Peer) carryOut(verb string, fields []string) (text string, err error) {
	switch verb {
	case "connect":
		peer.mode = settleMode(fields[1] == "plain")
		err = peer.connect(fields[0], fields[2])
	case "publish":
		return peer.publish(fields[0], fields[1])
	case "consume":
		options := amqp.ReceiverOptions{Credit: 10, RequestedSenderSettleMode: settleMode(fields[1] == "auto").Ptr()}
		peer.receiver, err = peer.session.NewReceiver(ctx, fields[0], &options)
	case "next":
		if peer.latest, err = peer.receiver.Receive(ctx, nil); err != nil {
			return "", err
		}
		if text = string(peer.latest.GetData()); !peer.latest.Header.FirstAcquirer {
			text += " again"
		}
	case "settle":
		switch fields[0] {
		case "accept":
			err = peer.receiver.AcceptMessage(ctx, peer.latest)
		case "release":
			err = peer.receiver.ReleaseMessage(ctx, peer.latest)
		case "reject":
			err = peer.receiver.RejectMessage(ctx, peer.latest, nil)
		}
	case "close":
		err = peer.connection.Close()
	}
	return text, err
}

func (peer *amqp1Peer) connect(port, password string) (err error) {
	if peer.socket != nil {
		peer.socket.Close()
	}
	if peer.socket, err = net.Dial("tcp", "127.0.0.1:"+port); err != nil {
		return err
	}
	options := amqp.ConnOptions{SASLType: amqp.SASLTypePlain("guest", password)}
	if peer.connection, err = amqp.NewConn(ctx, peer.socket, &options); err != nil {
		return err
	}
	peer.session, err = peer.connection.NewSession(ctx, nil)
	return err
}

func (peer *amqp1Peer) publish(address, body string) (string, error) {
	sender, err := peer.session.NewSender(ctx, address, &amqp.SenderOptions{SettlementMode: &peer.mode})
	if err != nil {
		return "", err
	}
	message := amqp.NewMessage([]byte(body))
	message.Header = &amqp.MessageHeader{Durable: true}
	if peer.mode == amqp.SenderSettleModeSettled {
		return "", sender.Send(ctx, message, nil)
	}
	receipt, err := sender.SendWithReceipt(ctx, message, nil)
	if err != nil {
		return "", err
	}
	state, err := receipt.Wait(ctx)
	switch state.(type) {
	case *amqp.StateAccepted:
		return "accepted", err
	case *amqp.StateReleased:
		return "released", err
	}
	return "rejected", err
}
