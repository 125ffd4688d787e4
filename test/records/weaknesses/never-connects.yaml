command: checkup test/services/kiosk/stock.yaml --set weakness=no-second-try --set load[0].rate=20/s --only web-starts-without-stock
planted: web never calls stock if that was down when it started.
weaknesses: ["never-connects:web->stock"]
