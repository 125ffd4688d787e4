command: checkup test/services/kiosk/cached.yaml --set weakness=stampede --set load[0].rate=20/s --only cache-restarts
planted: When the cache is empty, every request builds the page itself, so that no build ends in time.
weaknesses: ["stampede:web->reports"]
