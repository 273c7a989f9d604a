package dchat.http.api;

import dchat.chat.file.FileHealth;
import dchat.raft.RaftActor.ClusterView;
import dchat.service.Overload;
import dchat.verification.VerificationStatus;

/** Records requests and renders the metrics. Called on any thread; must not block. */
public interface HttpMeter {

  /** Records the requests of one method to one route. Created once, at the start. */
  interface Route {

    /**
     * A request was answered. For an event stream, this is its beginning.
     *
     * @param status the HTTP status
     * @param nanos time since the request arrived
     */
    void answered(int status, long nanos);
  }

  /**
   * @param method a known method, or {@code OTHER}
   * @param route the path with placeholders instead of names, or {@code other}; never contains user
   *     input
   */
  Route route(String method, String route);

  /**
   * The state of the node, read only when the metrics are requested.
   *
   * @param ready whether {@code /ready} answers 200, apart from the disk
   * @param eventStreams number of open streams
   * @param warnings number of warnings in {@code dchat cluster status}
   */
  record Moment(
      ClusterView view,
      boolean ready,
      int eventStreams,
      VerificationStatus verification,
      FileHealth files,
      Overload.State load,
      int warnings) {}

  /** Returns all metrics in the text format of Prometheus. Calls must not overlap. */
  String page(Moment moment);
}
