package dchat.http.web;

import static org.assertj.core.api.Assertions.assertThat;

import dchat.http.web.WebFiles.WebFile;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("gate")
class HelpSearchesTest {
  @Test
  void searches_share_one_thread_and_only_a_few_may_wait() {
    Set<Thread> threads = ConcurrentHashMap.newKeySet();
    var begun = new CompletableFuture<Void>();
    var mayEnd = new CompletableFuture<Void>();
    var site =
        new HelpSite(
            question -> {
              threads.add(Thread.currentThread());
              begun.complete(null);
              mayEnd.join();
              return List.of();
            });
    List<CompletionStage<WebFile>> accepted = new ArrayList<>();
    accepted.add(site.search("first").orElseThrow());
    begun.join();
    for (int i = 0; i < HelpSite.MAX_WAITING; i++) {
      accepted.add(site.search("waiting").orElseThrow());
    }
    assertThat(site.search("one more")).isEmpty();

    mayEnd.complete(null);
    accepted.forEach(page -> page.toCompletableFuture().join());
    assertThat(site.search("later")).isPresent();
    assertThat(threads).hasSize(1).doesNotContain(Thread.currentThread());
  }
}
