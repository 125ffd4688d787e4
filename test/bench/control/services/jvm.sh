# Usage: jvm.sh DIR. Compiles only at the first start.
[ -f "$1/Service.class" ] || javac -d "$1" Service.java
exec java -XX:TieredStopAtLevel=1 -XX:+UseSerialGC -Dsun.net.httpserver.nodelay=true -cp "$1" Service
