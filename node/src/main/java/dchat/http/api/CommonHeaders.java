package dchat.http.api;

import dchat.chat.ChatView;
import dchat.raft.cluster.RaftStatus;
import dchat.service.Services;
import java.util.ArrayList;
import java.util.List;
import org.apache.pekko.http.javadsl.model.HttpHeader;
import org.apache.pekko.http.javadsl.model.HttpResponse;
import org.apache.pekko.http.javadsl.model.headers.RawHeader;

/**
 * Adds the headers of every response: the node's position in the log, and instructions for browsers
 * and caches to treat the response as data and not to store it. Security headers that an endpoint
 * has set itself are kept.
 */
final class CommonHeaders {
  private final Services services;
  private final List<HttpHeader> security = new ArrayList<>();
  private final boolean encrypted;

  CommonHeaders(Services services, boolean encrypted) {
    this.services = services;
    security.add(RawHeader.create("Cache-Control", "no-store"));
    security.add(RawHeader.create("X-Content-Type-Options", "nosniff"));
    security.add(
        RawHeader.create("Content-Security-Policy", "default-src 'none'; frame-ancestors 'none'"));
    this.encrypted = encrypted;
  }

  HttpResponse addTo(HttpResponse response) {
    RaftStatus status = services.consensus().status();
    List<HttpHeader> headers = new ArrayList<>(6 + security.size());
    headers.add(RawHeader.create("X-DChat-Node", status.self().value()));
    status
        .leader()
        .ifPresent(leader -> headers.add(RawHeader.create("X-DChat-Leader", leader.id().value())));
    headers.add(RawHeader.create("X-DChat-Term", Long.toString(status.term())));
    ChatView chat = services.chat().get();
    // Refusals contain it too, because clients check it before they send a token to this node.
    chat.clusterId().ifPresent(id -> headers.add(RawHeader.create("X-DChat-Cluster", id)));
    // Use the view's index, because the status may lag behind it for a moment.
    headers.add(RawHeader.create("X-DChat-Applied-Index", Long.toString(chat.appliedIndex())));
    StrictTransport.header(encrypted, status).ifPresent(headers::add);
    for (HttpHeader header : security) {
      if (response.getHeader(header.lowercaseName()).isEmpty()) {
        headers.add(header);
      }
    }
    return response.addHeaders(headers);
  }
}
