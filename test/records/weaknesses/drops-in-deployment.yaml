command: checkup test/services/kiosk/balanced.yaml --set weakness=early-close --set load[0].rate=20/s --only web-deploy
planted: At SIGTERM, web closes its port before the balancer has taken it out.
weaknesses: ["drops-in-deployment:web"]
