command: checkup test/services/kiosk/alone.yaml --set weakness=early-ready --set load[0].rate=20/s --only web-deploy
planted: The health check of web passes while web still answers 503.
weaknesses: ["ready-too-early:web"]
