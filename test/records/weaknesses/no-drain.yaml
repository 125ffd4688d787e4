command: checkup test/services/kiosk/alone.yaml --set weakness=abrupt-stop --set load[0].rate=20/s --only web-deploy
planted: web exits at SIGTERM without answering the requests in flight.
weaknesses: ["no-drain:web"]
