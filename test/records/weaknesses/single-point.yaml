command: checkup test/services/kiosk/alone.yaml --set weakness=none --set load[0].rate=20/s --only web-dies
planted: web has only one replica.
weaknesses: ["single-point:web"]
