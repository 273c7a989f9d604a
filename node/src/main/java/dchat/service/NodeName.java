package dchat.service;

import java.util.List;

/**
 * What a node tells the others about its public name, as JSON. Addresses are IP addresses.
 *
 * @param url at which people reach this very node; empty if it has no usable name
 * @param origins of the pages that it serves under public names
 * @param problem why it has no usable name; empty if it has one, or a proxy makes one unnecessary
 * @param isWanted whether the administrator has asked for a name, so that no load balancer can
 *     explain its absence
 * @param nameAddresses what its own name resolves to
 * @param ownAddresses all at which it may be reached; empty if they aren't known
 * @param commonAddresses what the chat's common name resolves to; empty behind a proxy
 * @param renewalTrouble why it doesn't get its certificate; empty if it does, or orders none
 * @param keepsFailing whether that trouble is unlikely to pass soon
 */
public record NodeName(
    String url,
    List<String> origins,
    String problem,
    boolean isWanted,
    List<String> nameAddresses,
    List<String> ownAddresses,
    List<String> commonAddresses,
    String renewalTrouble,
    boolean keepsFailing) {

  /** Returns the report of a node that has looked nothing up. */
  public static NodeName unknown(List<String> origins) {
    return new NodeName("", origins, "", false, List.of(), List.of(), List.of(), "", false);
  }
}
