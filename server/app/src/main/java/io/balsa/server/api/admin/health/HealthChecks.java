package io.balsa.server.api.admin.health;

import static java.util.concurrent.CompletableFuture.completedStage;
import static java.util.stream.Collectors.joining;

import io.balsa.server.net.http.HttpHandler;
import io.balsa.server.net.http.HttpRequest;
import io.balsa.server.net.http.HttpResponse;
import io.balsa.server.service.health.CheckResults;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;

/// Named checks with a combined result, as in etcd and Kubernetes: 200 `ok`, or 503 with a line for
/// each check.
///
/// `?verbose` always includes the lines, and `?exclude=a,b` skips checks. A route with `{check}`
/// runs only that check.
///
/// @param probe the name under which `counts` records the results
record HealthChecks(String probe, List<Check> checks, CheckResults counts) implements HttpHandler {
    /// One check.
    ///
    /// @param problem supplies the failure, or empty if the check passes. Never completes
    ///   exceptionally
    record Check(String name, Supplier<CompletionStage<Optional<String>>> problem) {}

    /// The path variable that selects a single check.
    static final String CHECK = "check";

    private record Result(String name, Optional<String> problem) {
        @Override
        public String toString() {
            return problem.map(why -> "[-]%s failed: %s\n".formatted(name, why))
                    .orElse("[+]%s ok\n".formatted(name));
        }
    }

    @Override
    public CompletionStage<HttpResponse> handle(HttpRequest request) {
        var only = request.variables().get(CHECK);
        if (only != null && checks.stream().noneMatch(check -> check.name.equals(only))) {
            var names = String.join(", ", checks.stream().map(Check::name).toList());
            return completedStage(
                    HttpResponse.error(
                            404, "unknown check %s; available checks: %s".formatted(only, names)));
        }
        var excluded = List.of(request.parameter("exclude").orElse("").split(","));
        CompletionStage<List<Result>> results = completedStage(new ArrayList<>());
        for (var check : checks) {
            if (only == null ? !excluded.contains(check.name) : check.name.equals(only)) {
                results =
                        results.thenCombine(
                                check.problem.get(),
                                (all, problem) -> {
                                    counts.record(probe, check.name, problem.isEmpty());
                                    all.add(new Result(check.name, problem));
                                    return all;
                                });
            }
        }
        var isVerbose = request.parameter("verbose").isPresent();
        return results.thenApply(all -> response(all, isVerbose));
    }

    private static HttpResponse response(List<Result> results, boolean isVerbose) {
        var lines = results.stream().map(Result::toString).collect(joining());
        return results.stream().allMatch(result -> result.problem.isEmpty())
                ? HttpResponse.text(200, (isVerbose ? lines : "") + "ok\n")
                : HttpResponse.text(503, lines);
    }
}
