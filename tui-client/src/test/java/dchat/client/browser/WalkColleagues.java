package dchat.client.browser;

import static dchat.client.browser.DemoInBrowser.PASSWORD;
import static dchat.client.browser.DemoInBrowser.TIMEOUT;
import static dchat.client.browser.WalkChat.GENERAL;
import static dchat.client.browser.WalkChat.OWNER;
import static dchat.client.browser.WalkChat.WALKERS;
import static dchat.client.fake.Eventually.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;

/**
 * The rare events of a walk: a colleague's account changes, pages begin and end, messages are
 * reported, and a walker uses a second device. Each method returns what it has done.
 */
final class WalkColleagues {
  private static final String TEXT = "secret %s";
  private static final String PAGING = "groups/oncall/paging";

  private enum Account {
    ACTIVE,
    DEACTIVATED,
    DELETED
  }

  private final WalkChat chat;
  private Account account;
  private String name;
  private int colleagues;
  private String page = "";

  WalkColleagues(WalkChat chat) {
    this.chat = chat;
  }

  void begin() {
    chat.attempt(OWNER, "PUT", "groups/oncall", Map.of("members", List.of(WALKERS.getFirst())));
    hire();
  }

  private void hire() {
    name = "cat" + ++colleagues;
    account = Account.ACTIVE;
    chat.register(name);
    for (String walker : WALKERS) {
      chat.post(name, "dms/" + walker, TEXT, Map.of());
      chat.post(walker, "dms/" + name, TEXT, Map.of());
    }
    write();
  }

  /** Puts the colleague's name into a message, a summary, a reaction, a quote and reports. */
  String write() {
    chat.post(OWNER, GENERAL, TEXT, Map.of())
        .ifPresent(
            root -> {
              chat.post(name, GENERAL, "@ann @ben " + TEXT, Map.of("thread", WalkChat.idOf(root)));
              chat.attempt(name, "PUT", chat.pathOf(root) + "/reactions/%F0%9F%91%8D", Map.of());
              report(name, root);
            });
    chat.post(name, GENERAL, TEXT, Map.of())
        .ifPresent(
            own -> {
              chat.post(OWNER, GENERAL, TEXT, Map.of("replyTo", WalkChat.idOf(own)));
              report(OWNER, own);
            });
    return "talks with " + name;
  }

  private void report(String by, String mark) {
    String id = WalkChat.idOf(mark);
    chat.attempt(by, "PUT", "reports/" + id, Map.of("room", "general", "message", id));
  }

  String changeAccount(WalkChoices choices) {
    if (choices.chance("erasure", 0.25)) {
      return erase();
    }
    return switch (account) {
      case ACTIVE ->
          switch (choices.any("change", List.of("write", "deactivate", "delete", "delete"))) {
            case "write" -> write();
            case "deactivate" -> change("deactivates", "PUT", "/deactivation", Account.DEACTIVATED);
            default -> delete();
          };
      case DEACTIVATED -> change("reactivates", "DELETE", "/deactivation", Account.ACTIVE);
      case DELETED -> restore();
    };
  }

  String delete() {
    return change("deletes", "DELETE", "", Account.DELETED);
  }

  private String change(String verb, String method, String part, Account next) {
    chat.attempt(OWNER, method, "accounts/" + name + part, Map.of()).ifPresent(_ -> account = next);
    chat.signIn(name);
    return verb + " " + name;
  }

  String restore() {
    chat.attempt(OWNER, "POST", "accounts/" + name + "/reset", Map.of())
        .map(reset -> Map.of("resetCode", reset.path("code").asText(), "new", PASSWORD))
        .flatMap(change -> chat.attempt("", "PUT", "accounts/" + name + "/password", change))
        .ifPresent(_ -> account = Account.ACTIVE);
    chat.signIn(name);
    return "restores " + name;
  }

  /** The name goes last. */
  String erase() {
    String path = "accounts/" + name;
    String done = "erases " + name;
    if (chat.attempt(OWNER, "DELETE", path + "?messages=erase", Map.of()).isPresent()) {
      eventually(
          TIMEOUT,
          () -> assertThat(chat.attempt(OWNER, "GET", path + "/erasure", Map.of())).isEmpty());
      hire();
    }
    return done;
  }

  String changePage(WalkChoices choices) {
    List<String> endings = List.of("deletes", "deletes", "takes", "stops");
    return page.isEmpty() ? startPage() : endPage(choices.any("ending", endings));
  }

  String startPage() {
    chat.attempt(OWNER, "PUT", PAGING, Map.of("every", 3600));
    page = chat.post(OWNER, GENERAL, "@oncall " + TEXT, Map.of()).orElse("");
    return "pages with " + page;
  }

  String endPage(String ending) {
    switch (ending) {
      case "deletes" -> chat.delete(page);
      case "takes" ->
          chat.attempt(name, "POST", "pages/take", Map.of("pages", List.of(chat.indexOf(page))));
      default -> chat.attempt(OWNER, "DELETE", PAGING, Map.of());
    }
    String done = ending + " the page " + page;
    page = "";
    return done;
  }

  /** The walker quotes a direct message, which the owner then deletes. */
  String retract(String walker) {
    chat.post(OWNER, "dms/" + walker, TEXT, Map.of())
        .ifPresent(
            question -> {
              chat.post(walker, "dms/" + OWNER, TEXT, Map.of("replyTo", WalkChat.idOf(question)));
              chat.delete(question);
            });
    return "deletes a direct message that " + walker + " has quoted";
  }

  /** Uses the walker's other session. */
  String onSecondDevice(WalkChoices choices, String walker) {
    String place = choices.any("place", List.of(GENERAL, WalkChat.LUNCH, "dms/" + OWNER));
    String method = choices.any("method", List.of("PUT", "DELETE"));
    String what = choices.any("what", List.of("read", "write", "star", "level", "membership"));
    switch (what) {
      case "read" ->
          chat.attempt(walker, "PUT", place + "/read-marker", Map.of("index", chat.lastIndex()));
      case "write" -> chat.post(walker, place, TEXT, Map.of());
      case "star" -> chat.attempt(walker, method, place + "/star", Map.of());
      case "level" -> {
        String level = method.equals("PUT") ? "muted" : "all";
        chat.attempt(walker, "PUT", place + "/notifications", Map.of("level", level));
      }
      default -> chat.attempt(walker, method, WalkChat.LUNCH + "/members/me", Map.of());
    }
    return "on another device: %s %s %s".formatted(method, what, place);
  }
}
