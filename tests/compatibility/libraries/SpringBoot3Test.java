import static org.assertj.core.api.Assertions.assertThat;

import io.balsa.junit.BalsaCluster;
import io.netty.util.Version;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RestController;
import org.springframework.web.reactive.function.client.WebClient;

import reactor.core.publisher.Mono;
import reactor.core.scheduler.Schedulers;

/// A WebFlux application, whose server and HTTP client run on Netty 4.1.
class SpringBoot3Test {
    @RegisterExtension static final BalsaCluster balsa = BalsaCluster.ofOne();

    @EnableAutoConfiguration
    @RestController
    static class Application {
        @GetMapping("/order")
        Mono<String> order() {
            return Mono.fromCallable(() -> Shop.order(balsa.client(), "tea"))
                    .subscribeOn(Schedulers.boundedElastic());
        }
    }

    @Test
    void servesARequestFromBalsa() {
        try (var context = SpringApplication.run(Application.class, "--server.port=0")) {
            var url =
                    "http://127.0.0.1:" + context.getEnvironment().getProperty("local.server.port");

            var response =
                    WebClient.create(url).get().uri("/order").retrieve().bodyToMono(String.class);

            assertThat(response.block()).isEqualTo("tea");
            assertThat(Version.identify().values())
                    .isNotEmpty()
                    .allMatch(netty -> netty.artifactVersion().startsWith("4.1."));
        }
    }
}
