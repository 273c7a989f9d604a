package dchat.http.api;

import static org.assertj.core.api.Assertions.assertThat;

import dchat.http.HttpFixture;
import dchat.net.Subnet;
import org.apache.pekko.http.javadsl.model.AttributeKeys;
import org.apache.pekko.http.javadsl.model.HttpRequest;
import org.apache.pekko.http.javadsl.model.RemoteAddress;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Who reads the metrics without a token, for senders that a test's socket can't imitate. */
class MetricsReadersTest {
  @ParameterizedTest
  @CsvSource({
    "a pod in the ingress's network, private, 10.244.1.7, 10.244.2.3:9000, true",
    "the Docker host, private, 172.18.0.1, 127.0.0.1:9002, true",
    "a published port with another number, private, 192.168.1.5, 192.168.1.2:9443, true",
    "the chat's name at the node's port, private, 192.168.1.5, chat.example.org:9000, true",
    "a VPN, private, 100.127.255.254, n1:9000, true",
    "IPv6 loopback, private, ::1, [::1]:9000, true",
    "a private IPv6 network, private, fd7a::5, n1:9000, true",
    "the same link, private, fe80::5, n1:9000, true",
    "a proxy without headers, private, 192.168.1.5, Chat.example.org, false",
    "just above 100.64/10, private, 100.128.0.1, n1:9000, false",
    "just above 172.16/12, private, 172.32.0.1, n1:9000, false",
    "the Internet, private, 203.0.113.7, localhost:9000, false",
    "the Internet over IPv6, private, 2001:db8::7, n1:9000, false",
    "a pod with a public address, any, 2001:db8::7, [2001:db8::8]:9000, true",
    "a TCP ingress, any, 203.0.113.7, chat.example.org, false"
  })
  void only_direct_requests_from_admitted_addresses_need_no_token(
      String sender, String admitted, String address, String host, boolean reads) {
    HttpSettings settings =
        HttpFixture.settings(
            "port = 9000, public-host = chat.example.org",
            "trusted-proxies = [\"10.244.0.0/16\", \"172.18.0.1\"]",
            "metrics-without-token = " + admitted);
    HttpRequest request =
        HttpRequest.create("https://" + host + "/metrics")
            .addAttribute(
                AttributeKeys.remoteAddress,
                RemoteAddress.create(Subnet.address(address).orElseThrow()));
    assertThat(
            new ClientAddress(settings)
                .direct(request)
                .filter(settings.metricsWithoutToken()::include)
                .isPresent())
        .as(sender)
        .isEqualTo(reads);
  }
}
