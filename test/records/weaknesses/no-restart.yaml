command: checkup test/services/kiosk/alone.yaml --set weakness=stale-lock --set load[0].rate=20/s --only web-dies
planted: web refuses to start while the lock file of its crashed process exists.
weaknesses: ["no-restart:web"]
