package dchat.http.endpoint.cluster;

import static org.apache.pekko.http.javadsl.server.Directives.put;

import dchat.http.api.Context;
import dchat.http.api.Request;
import dchat.http.endpoint.Endpoint;
import dchat.http.message.Json;
import dchat.http.message.JsonFields;
import dchat.http.message.ProblemType;
import dchat.net.Subnet;
import dchat.raft.AnnouncedAddresses;
import dchat.raft.cluster.Member;
import java.net.InetAddress;
import org.apache.pekko.http.javadsl.model.HttpResponse;
import org.apache.pekko.http.javadsl.server.Route;

/**
 * {@code /v1/cluster/members/{id}/address}: a restarted node tells each other node its new IP
 * address, because DNS servers may still remember the old one.
 */
public final class AddressEndpoint extends Endpoint {

  public AddressEndpoint(Context context) {
    super(context);
  }

  @Override
  public Route routes() {
    return api.resource(
        "/v1/cluster/members/{id}/address",
        id -> put(() -> asAdministrator(request -> announce(request, id))));
  }

  private HttpResponse announce(Request request, String id) {
    request.parameters();
    JsonFields fields = await(request.fields("ip"));
    InetAddress address =
        Subnet.address(fields.required("ip"))
            .orElseThrow(
                () ->
                    ProblemType.INVALID_ADDRESS.exception(
                        "ip", "ip must be an address such as 10.0.0.1."));
    AnnouncedAddresses.ofThisProcess().announce(hostOf(id), address);
    return Json.response(Json.object().put("status", "ok"));
  }

  /** Returns the member's name in DNS. No other name can be redirected. */
  private String hostOf(String id) {
    return consensus.status().membership().members().stream()
        .filter(member -> member.id().value().equals(id))
        .map(Member::raftAddress)
        .map(address -> address.substring(0, address.lastIndexOf(':')))
        .findFirst()
        .orElseThrow(() -> ProblemType.NOT_FOUND.exception("No member has the id " + id + "."));
  }
}
