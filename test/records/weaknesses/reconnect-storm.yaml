command: checkup test/services/kiosk/cached.yaml --set weakness=reconnect-storm --set load[0].rate=20/s --only cache-failing
planted: web opens a lost connection to the cache 30 times for each request, without a pause.
weaknesses: ["reconnect-storm:web->cache"]
