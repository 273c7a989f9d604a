package dchat.http.endpoint.imports;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dchat.chat.command.ImportCommand.Post;
import dchat.chat.imports.ImportHistory;
import dchat.chat.imports.ImportHistory.Known;
import dchat.http.message.Json;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;

/**
 * The part of a request's messages that the chat doesn't have yet.
 *
 * @param incomplete the ids of messages that are there, but without their thread or without all
 *     accounts, reactions or files
 * @param known how many other messages were sent
 */
record MissingPosts(List<Post> posts, List<String> incomplete, int known) {

  /**
   * Compares messages with the database.
   *
   * @param request turns the id of a message into the one under which it is accepted
   * @param replaced the placeholders whose people have accounts now
   */
  static MissingPosts of(
      List<Post> posts, ImportHistory history, UnaryOperator<String> request, Set<Long> replaced) {
    Map<String, Known> known = history.messages(posts.stream().map(Post::id).map(request).toList());
    List<Post> missing = new ArrayList<>();
    List<String> incomplete = new ArrayList<>();
    for (Post post : posts) {
      Known there = known.get(request.apply(post.id()));
      Post rest = there == null ? post : rest(post, there);
      if (there == null) {
        missing.add(post);
      } else if (isIncomplete(there, rest)
          || !Collections.disjoint(there.participants(), replaced)) {
        missing.add(rest);
        incomplete.add(post.id());
      }
    }
    return new MissingPosts(missing, incomplete, posts.size() - missing.size());
  }

  /** Leaves out the reactions and files that a message has, or had until people removed them. */
  private static Post rest(Post post, Known there) {
    if (there.deleted()) {
      return post.with(Map.of(), List.of());
    }
    Map<String, List<Long>> reactions = new LinkedHashMap<>();
    post.reactions()
        .forEach(
            (emoji, accounts) ->
                reactions.put(
                    emoji,
                    accounts.stream()
                        .filter(one -> !there.reactions().contains(Known.reaction(emoji, one)))
                        .toList()));
    reactions.values().removeIf(List::isEmpty);
    return post.with(reactions, there.files() > 0 ? List.of() : post.files());
  }

  private static boolean isIncomplete(Known there, Post rest) {
    return !there.deleted()
        && (rest.account().isPresent() && !there.hasAccount()
            || rest.thread().isPresent() && !there.isPlaced()
            || there.isInStaleThread()
            || !rest.reactions().isEmpty()
            || !rest.files().isEmpty());
  }

  ObjectNode counts() {
    return Json.object()
        .put("added", posts.size() - incomplete.size())
        .put("updated", incomplete.size())
        .put("known", known);
  }

  ObjectNode preview(List<String> missingFiles) {
    ObjectNode body = counts();
    posts.stream()
        .map(Post::id)
        .filter(Predicate.not(Set.copyOf(incomplete)::contains))
        .forEach(body.putArray("missing")::add);
    incomplete.forEach(body.putArray("incomplete")::add);
    missingFiles.forEach(body.putArray("missingFiles")::add);
    return body;
  }
}
