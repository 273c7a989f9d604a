package dchat.webhook;

import dchat.chat.command.ChatResult;
import dchat.chat.command.Policy;
import dchat.chat.command.Role;
import dchat.chat.command.SharedFile;
import dchat.chat.command.WebhookCommand.AddHookFilePart;
import dchat.chat.file.FileHistory;
import dchat.chat.webhook.Hook;
import dchat.http.api.Request;
import dchat.service.Outcome;
import dchat.service.Services;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Arrays;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Stores the whole text of a webhook's long message as a file, within the limits for files. */
final class HookFiles {
  private static final Logger LOG = LoggerFactory.getLogger(HookFiles.class);

  private final Services services;
  private final FileHistory history;

  HookFiles(Services services) {
    this.services = services;
    history = new FileHistory(services.history());
  }

  /**
   * Returns the id of the stored file. Empty if it wasn't stored: an alert without its middle is
   * better than none. Queries the database in the calling thread.
   */
  CompletionStage<Optional<String>> store(Hook hook, String text) {
    byte[] bytes = (text + "\n").getBytes(StandardCharsets.UTF_8);
    var file = new SharedFile(Request.newId(), "message.txt", "text/plain", bytes.length, 0, 0);
    return rejection(file)
        .map(reason -> notStored(hook, reason))
        .orElseGet(() -> storeFrom(0, hook, file, bytes));
  }

  private Optional<String> rejection(SharedFile file) {
    Policy policy = services.policy();
    long since = services.clock().millis() - Duration.ofDays(1).toMillis();
    if (!policy.maySendFiles(Role.MODERATOR) || file.size() > policy.maxFileBytes()) {
      return Optional.of("the chat allows no files, or only smaller ones");
    }
    if (history.sent(AddHookFilePart.ACCOUNT, since, "") + file.size() > policy.fileBytesPerDay()) {
      return Optional.of("webhooks have used up their daily allowance for files");
    }
    if (policy.totalFileBytes().stream().anyMatch(max -> history.total("") + file.size() > max)) {
      return Optional.of("files.total-mib is used up");
    }
    return services.diskIsAlmostFull() ? Optional.of("the disk is almost full") : Optional.empty();
  }

  private CompletionStage<Optional<String>> storeFrom(
      int number, Hook hook, SharedFile file, byte[] bytes) {
    if (number == file.parts()) {
      return CompletableFuture.completedFuture(Optional.of(file.id()));
    }
    int from = number * SharedFile.PART_BYTES;
    byte[] part = Arrays.copyOfRange(bytes, from, from + (int) file.bytesIn(number));
    return services
        .consensus()
        .submitUntilKnown(new AddHookFilePart(hook.tokenHash(), file, number, part))
        .thenCompose(
            outcome ->
                outcome instanceof Outcome.Applied(ChatResult.Accepted _)
                    ? storeFrom(number + 1, hook, file, bytes)
                    : notStored(hook, outcome.toString()));
  }

  private static CompletionStage<Optional<String>> notStored(Hook hook, String reason) {
    LOG.warn(
        "The whole text of a message of the webhook {} wasn't stored: {}", hook.name(), reason);
    return CompletableFuture.completedFuture(Optional.empty());
  }
}
