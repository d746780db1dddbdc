# Cost of a message between two members, over TCP and gRPC
#
# One member sends entries over loopback, and the other acknowledges each message. Takes about two minutes.

option seconds 4 'length of each measurement, and of its warm-up'

main() {
  build_benchmarks
  java_benchmark transport.TransportComparison "${opt[seconds]}"
}
