package dchat.client.importer.exports;

import java.util.Set;

/**
 * The users who could read all public channels of a Mattermost team or a Slack workspace.
 *
 * @param members the ids of its members, without guests
 */
record Team(String name, Access access, Set<String> members) {
  enum Access {
    /** Every user except guests could join. */
    OPEN,
    /** The export lists the members, but doesn't say who else could join. */
    UNSTATED,
    /** Only by invitation. */
    CLOSED
  }
}
