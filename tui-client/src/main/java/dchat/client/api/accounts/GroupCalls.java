package dchat.client.api.accounts;

import static dchat.client.api.transport.Json.object;
import static dchat.client.api.transport.Request.encoded;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dchat.client.api.Call;
import dchat.client.api.common.Reply;
import java.util.List;
import java.util.Optional;

/** Calls about groups, such as {@code @oncall}. Only moderators may change them. */
public final class GroupCalls {
  private static final long DEFAULT_SECONDS = 300;

  /**
   * A group, with its name in lower case and the names of its members' accounts.
   *
   * @param withoutPush members without a device that gets push notifications; only for moderators
   */
  public record Group(
      String name, List<String> members, Optional<Paging> paging, List<String> withoutPush) {
    public Group(String name, List<String> members) {
      this(name, members, Optional.empty(), List.of());
    }
  }

  /**
   * How a mention of a group repeats.
   *
   * @param every the seconds between rounds
   * @param then the group that is also called from the third round on
   */
  public record Paging(long every, Optional<String> then) {}

  /** The answer of {@link #list}, sorted by name. */
  public record Groups(List<Group> groups) {
    /**
     * Returns a group's paging after a change, which keeps what it doesn't mention.
     *
     * @param then as it was typed: a group, or {@code none}
     */
    public Paging changed(String group, Optional<Long> every, Optional<String> then) {
      Paging old =
          groups.stream()
              .filter(one -> one.name().equalsIgnoreCase(group))
              .findFirst()
              .flatMap(Group::paging)
              .orElse(new Paging(DEFAULT_SECONDS, Optional.empty()));
      Optional<String> second =
          then.filter(word -> !"none".equalsIgnoreCase(word))
              .map(word -> word.replaceFirst("^@", ""));
      return new Paging(every.orElse(old.every()), then.isPresent() ? second : old.then());
    }
  }

  private GroupCalls() {}

  /** Reads all groups. */
  public static Call<Groups> list() {
    return Call.get("/v1/groups", Groups.class);
  }

  /** Creates a group, or replaces all of its members. */
  public static Call<Reply> set(String group, List<String> members) {
    return Call.of("PUT", path(group), names("members", members));
  }

  /** Adds members to an existing group, whatever others change at the same time. */
  public static Call<Reply> add(String group, List<String> members) {
    return Call.of("PATCH", path(group), names("add", members));
  }

  /** Removes members. The group stays, even if it is empty then. */
  public static Call<Reply> remove(String group, List<String> members) {
    return Call.of("PATCH", path(group), names("remove", members));
  }

  /** Deletes a group. */
  public static Call<Reply> delete(String group) {
    return Call.of("DELETE", path(group));
  }

  /** Turns paging on, or replaces its whole setting. */
  public static Call<Reply> startPaging(String group, Paging paging) {
    ObjectNode body = object().put("every", paging.every());
    paging.then().ifPresent(second -> body.put("then", second));
    return Call.of("PUT", path(group) + "/paging", body);
  }

  public static Call<Reply> stopPaging(String group) {
    return Call.of("DELETE", path(group) + "/paging");
  }

  private static String path(String group) {
    return "/v1/groups/" + encoded(group);
  }

  private static ObjectNode names(String field, List<String> names) {
    ObjectNode body = object();
    names.forEach(body.putArray(field)::add);
    return body;
  }
}
