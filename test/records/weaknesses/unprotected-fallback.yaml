command: checkup test/services/kiosk/backup.yaml --set weakness=fallback-timeout --only timeouts
planted: While stock is down, web calls backup without a timeout.
weaknesses: ["unprotected-fallback:web->backup"]
