command: checkup test/services/kiosk/stock.yaml --set weakness=exit-at-start --set load[0].rate=20/s --only web-starts-without-stock
planted: web exits if stock is down when it starts.
weaknesses: ["no-start:web->stock"]
