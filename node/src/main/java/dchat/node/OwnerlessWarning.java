package dchat.node;

import dchat.chat.command.Policy;
import dchat.chat.command.Role;
import dchat.chat.moderation.Moderation;
import java.time.Duration;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.slf4j.LoggerFactory;

/**
 * Warns once if a stranger could become the owner of a chat with a public name. This is only for
 * the log, because the node's status would tell the strangers, too.
 */
final class OwnerlessWarning implements Runnable {
  static final Duration EVERY = Duration.ofSeconds(2);

  private final String host;
  private final Supplier<Moderation> moderation;
  private final Consumer<String> log;
  private boolean hasWarned;

  OwnerlessWarning(String host, Supplier<Moderation> moderation) {
    this(host, moderation, LoggerFactory.getLogger(OwnerlessWarning.class)::warn);
  }

  OwnerlessWarning(String host, Supplier<Moderation> moderation, Consumer<String> log) {
    this.host = host;
    this.moderation = moderation;
    this.log = log;
  }

  @Override
  public synchronized void run() {
    Moderation now = moderation.get();
    boolean isOpen = now.founded().filter(Policy::isRegistrationOpen).isPresent();
    if (!hasWarned && isOpen && !now.roles().containsValue(Role.OWNER)) {
      hasWarned = true;
      log.accept(
          "The first person to register at %s becomes the owner of this chat. Register now, or run 'dchat policy set registration=invite' and then 'dchat invite'."
              .formatted(host));
    }
  }
}
