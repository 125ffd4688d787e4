command: checkup test/services/kiosk/backup.yaml --set weakness=fallback-timeout --set load[0].rate=20/s --only stock-fallback
planted: While stock is down, web calls backup without a timeout.
weaknesses: ["unprotected-fallback:web->backup"]
