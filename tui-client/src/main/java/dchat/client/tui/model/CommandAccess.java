package dchat.client.tui.model;

import java.util.Set;

/** Decides which commands, and keys for them, the client offers. The nodes enforce permissions. */
public final class CommandAccess {
  private static final Set<String> NOT_FOR_LIMITED =
      Set.of(
          """
          /create /rename /archive /unarchive /delete-room /restore /private /default /slow /posting
          /invite /ban /kick /unban /reports /reset /deactivate /reactivate /holdings /mod
          /health /audit /uninvite
          """
              .split("\\s"));

  private CommandAccess() {}

  public static boolean allows(Model model, String command) {
    return !model.isLimited() || !NOT_FOR_LIMITED.contains(command);
  }
}
