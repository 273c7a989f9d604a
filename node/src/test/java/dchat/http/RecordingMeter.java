package dchat.http;

import dchat.http.api.HttpMeter;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;

/** Records every route, response and metrics page. */
final class RecordingMeter implements HttpMeter {
  final Set<String> routes = ConcurrentHashMap.newKeySet();
  final List<String> responses = new CopyOnWriteArrayList<>();
  final List<Moment> moments = new CopyOnWriteArrayList<>();

  /** Runs after an endpoint has made its response, and before the common headers are added. */
  volatile Runnable whenAnswered = () -> {};

  /** Runs while a metrics page is being rendered. */
  volatile Runnable whileRendering = () -> {};

  @Override
  public Route route(String method, String route) {
    routes.add(route);
    return (status, nanos) -> {
      if (nanos < 0) {
        throw new IllegalArgumentException("negative duration");
      }
      responses.add(method + " " + route + " " + status);
      whenAnswered.run();
    };
  }

  @Override
  public String page(Moment moment) {
    moments.add(moment);
    whileRendering.run();
    return "page " + moments.size() + "\n";
  }

  Set<String> distinct() {
    return new TreeSet<>(responses);
  }
}
