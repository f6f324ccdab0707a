#!/bin/sh
# Runs a class from Kafka's libs/. The options trade peak speed for a cheap start, since every host shares one machine.
exec java -Xms32m -Xmx192m -XX:+UseSerialGC -XX:TieredStopAtLevel=1 -XX:-UsePerfData \
  -XX:+UnlockDiagnosticVMOptions -XX:-BytecodeVerificationRemote \
  -Dlog4j2.configurationFile=/srv/files/log4j2.properties -Dlog4j2.disableJmx=true \
  -cp '/opt/kafka/libs/*' "$@"
