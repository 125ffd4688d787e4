command: checkup test/services/kiosk/alone.yaml --set weakness=endless-stop --set load[0].rate=20/s --only web-deploy
planted: After SIGTERM, web closes its port but never exits.
weaknesses: ["ignores-stop:web"]
