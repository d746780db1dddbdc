// Runs one of gRPC's interoperability cases against a plaintext server, and exits with 1 if it fails.
// Without arguments, it lists the cases.
//
//	interop [ADDRESS CASE]
package main

import (
	"context"
	"fmt"
	"log"
	"maps"
	"os"
	"slices"
	"time"

	"google.golang.org/grpc"
	"google.golang.org/grpc/credentials/insecure"
	"google.golang.org/grpc/encoding/gzip"
	"google.golang.org/grpc/interop"
	pb "google.golang.org/grpc/interop/grpc_testing"
)

type testCase func(context.Context, *grpc.ClientConn)

var cases = map[string]testCase{
	"empty_unary":                 with(interop.DoEmptyUnaryCall),
	"large_unary":                 with(interop.DoLargeUnaryCall),
	"client_streaming":            with(interop.DoClientStreaming),
	"server_streaming":            with(interop.DoServerStreaming),
	"ping_pong":                   with(interop.DoPingPong),
	"empty_stream":                with(interop.DoEmptyStream),
	"cancel_after_begin":          with(interop.DoCancelAfterBegin),
	"cancel_after_first_response": with(interop.DoCancelAfterFirstResponse),
	"timeout_on_sleeping_server":  with(interop.DoTimeoutOnSleepingServer),
	"status_code_and_message":     with(interop.DoStatusCodeAndMessage),
	"special_status_message":      with(interop.DoSpecialStatusMessage),
	"custom_metadata":             with(interop.DoCustomMetadata),
	"unimplemented_method":        interop.DoUnimplementedMethod,
	"unimplemented_service": func(ctx context.Context, conn *grpc.ClientConn) {
		interop.DoUnimplementedService(ctx, pb.NewUnimplementedServiceClient(conn))
	},
	// grpc-go has no cases for compression, so these repeat others with compressed requests.
	"empty_unary_gzip":      with(interop.DoEmptyUnaryCall, grpc.UseCompressor(gzip.Name)),
	"large_unary_gzip":      with(interop.DoLargeUnaryCall, grpc.UseCompressor(gzip.Name)),
	"client_streaming_gzip": with(interop.DoClientStreaming, grpc.UseCompressor(gzip.Name)),
	"ping_pong_gzip":        with(interop.DoPingPong, grpc.UseCompressor(gzip.Name)),
}

func with(run func(context.Context, pb.TestServiceClient, ...grpc.CallOption), options ...grpc.CallOption) testCase {
	return func(ctx context.Context, conn *grpc.ClientConn) {
		run(ctx, pb.NewTestServiceClient(conn), options...)
	}
}

func main() {
	if len(os.Args) != 3 {
		for _, name := range slices.Sorted(maps.Keys(cases)) {
			fmt.Println(name)
		}
		return
	}
	conn, err := grpc.NewClient(os.Args[1], grpc.WithTransportCredentials(insecure.NewCredentials()))
	if err != nil {
		log.Fatal(err)
	}
	ctx, cancel := context.WithTimeout(context.Background(), time.Minute)
	defer cancel()
	// The first call connects, so that a case that cancels early reaches the server. The last shows that the case has
	// left the connection usable.
	cases["empty_unary"](ctx, conn)
	cases[os.Args[2]](ctx, conn)
	cases["empty_unary"](ctx, conn)
}
