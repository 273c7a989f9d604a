package dchat.client.cli.accounts;

import dchat.client.api.admin.HookCalls;
import dchat.client.api.admin.HookCalls.Alarms;
import dchat.client.api.admin.HookCalls.Hook;
import dchat.client.api.common.Outcome;
import dchat.client.api.rooms.RoomCalls;
import dchat.client.cli.common.ApiOptions;
import java.net.URI;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Compares a webhook with the options of {@code dchat hook add}, and applies those that can change.
 * Its room and target can't, because its secret was handed out for them.
 *
 * @param room may be a former name
 */
record ExistingHook(
    ApiOptions api,
    String name,
    String room,
    Optional<String> target,
    Optional<String> word,
    AlarmOptions alarms) {
  static final String STOPPED =
      "%1$s has stopped: a backup was restored, or somebody who set it up lost a role, was"
          + " banned or left. 'dchat hook renew %1$s' starts it again";

  private static final String HIDDEN =
      "%s is the name of an account, or of a webhook in a private room. Choose another name";
  private static final String DIFFERS =
      "%1$s already exists with another --room, --to or --on, which can't be changed. Run 'dchat"
          + " hook remove %1$s' first. The new webhook gets a new secret";
  private static final String KEPT =
      "%1$s keeps its --%2$s. 'dchat hook set %1$s --no-%2$s' ends it";

  /** Returns notes for the user. */
  Outcome<List<String>> update() {
    return api.send(HookCalls.list())
        .flatMap(
            all ->
                all.hooks().stream()
                    .filter(hook -> hook.name().equalsIgnoreCase(name))
                    .findAny()
                    .map(
                        hook ->
                            api.send(RoomCalls.get(room)).flatMap(in -> update(hook, in.name())))
                    .orElse(IfMissing.conflict(HIDDEN.formatted(name))));
  }

  private Outcome<List<String>> update(Hook hook, String roomName) {
    if (hook.stopped()) {
      return IfMissing.conflict(STOPPED.formatted(name));
    }
    if (!hook.room().equals(Optional.of(roomName))
        || !hook.to().equals(target.map(url -> URI.create(url.strip()).toASCIIString()))
        || !word.map(String::strip).map(hook.word()::equals).orElse(true)) {
      return IfMissing.conflict(DIFFERS.formatted(name));
    }
    Alarms wanted = alarms.read();
    List<String> notes = new ArrayList<>(List.of("the webhook " + name + " already exists"));
    notes.addAll(alarms.describe(name));
    if (hook.pages().isPresent() && wanted.pages().isEmpty()) {
      notes.add(KEPT.formatted(name, "pages"));
    }
    if (hook.expect().isPresent() && wanted.expect().isEmpty()) {
      notes.add(KEPT.formatted(name, "expect"));
    }
    return alarms.isGiven()
        ? api.send(HookCalls.change(name, wanted, false, false)).map(_ -> notes)
        : new Outcome.Done<>(notes);
  }
}
