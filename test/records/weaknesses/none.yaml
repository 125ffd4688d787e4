command: checkup test/services/kiosk/stock.yaml --set weakness=none --set load[0].rate=20/s --only web-starts-without-stock
planted: Nothing. This is the control for no-start and never-connects.
weaknesses: []
