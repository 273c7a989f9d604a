package dchat.http;

import dchat.chat.account.Account;
import dchat.chat.command.AccountCommand;
import dchat.chat.command.AsMember;
import dchat.chat.command.ChatCommand;
import dchat.chat.command.ChatResult;
import dchat.chat.command.CommandCodec;
import dchat.chat.command.LogCommand;
import dchat.chat.command.ModerationCommand.FoundPolicy;
import dchat.chat.command.ModerationCommand.Restrict;
import dchat.chat.command.ModerationCommand.SetRole;
import dchat.chat.command.Origin;
import dchat.chat.command.Restriction;
import dchat.chat.command.Role;
import dchat.chat.command.RoomCommand.AddPrivateRoom;
import dchat.chat.command.RoomCommand.ChangeRoom;
import dchat.chat.command.SessionRef;
import dchat.service.Tokens;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;

/** A chat whose members register and sign in without HTTP requests. */
final class PopulatedChat {
  static final Origin ADMINISTRATOR = Origin.administrator("10.0.0.1");
  private static final long HOUR = 3_600_000;

  final HttpFixture node;
  private final Map<String, SessionRef> sessions = new HashMap<>();
  private int ids;

  PopulatedChat(HttpFixture node) {
    this.node = node;
    apply(new FoundPolicy(Map.of("rooms.max-per-person", "9999", "rooms.max", "9999")));
  }

  String id() {
    return "x" + ++ids;
  }

  /**
   * Signs in with the token {@code token-NAME}, and registers if necessary. The first owns the
   * chat.
   */
  void join(String name) {
    join(name, HOUR);
  }

  void join(String name, long sessionMillis) {
    long account =
        node.chat
            .accounts()
            .named(name)
            .map(Account::id)
            .orElseGet(() -> apply(new AccountCommand.Register(id(), name, "phc")));
    var logIn =
        new AccountCommand.LogIn(
            id(),
            account,
            account,
            Tokens.hash("token-" + name),
            false,
            sessionMillis,
            sessionMillis,
            Optional.empty());
    long session = apply(new AccountCommand.SignIn(logIn, "test", "10.0.0.2"));
    sessions.put(name, new SessionRef(account, session));
  }

  /** Registers and signs in somebody who sends requests. */
  Person person(String name) {
    join(name);
    return new Person(node, name, "token-" + name);
  }

  long account(String name) {
    return sessions.get(name).account();
  }

  SessionRef session(String name) {
    return sessions.get(name);
  }

  void promote(String name, Role role) {
    apply(new SetRole(ADMINISTRATOR, account(name), role));
  }

  void restrict(String name, Restriction.Kind kind) {
    apply(
        new Restrict(
            ADMINISTRATOR,
            id(),
            kind,
            Restriction.Subject.account(account(name), name),
            Optional.empty(),
            "spam",
            0));
  }

  void createRoom(String name, String room) {
    apply(new AsMember(session(name), new ChatCommand.RoomAdd(id(), name, room)));
  }

  /** Creates a room that only its creator sees. */
  void createPrivateRoom(String name, String room) {
    apply(new AddPrivateRoom(Origin.member(session(name), ""), room));
  }

  void makePrivate(String name, String room) {
    apply(
        new ChangeRoom(
            Origin.member(session(name), ""),
            room,
            Optional.of(true),
            OptionalInt.empty(),
            Optional.empty(),
            Optional.empty()));
  }

  String post(String name, String room, String text) {
    String id = id();
    apply(new AsMember(session(name), new ChatCommand.Chat(id, name, text, room)));
    return id;
  }

  long apply(LogCommand command) {
    ChatResult result = CommandCodec.decodeResult(node.apply(command.encoded()));
    if (result instanceof ChatResult.Accepted(long index, boolean replayed)) {
      return index;
    }
    throw new AssertionError(command + ": " + result);
  }

  /** Sends a request as this person; "guest" has no session and "administrator" the admin token. */
  HttpFixture.Reply ask(String name, String method, String path, String body) {
    return switch (name) {
      case "guest" -> Person.ask(node, method, path, body);
      case "administrator" ->
          Person.ask(
              node,
              method,
              path,
              body,
              "Authorization",
              "Bearer " + node.adminToken.orElseThrow().text());
      default -> Person.ask(node, method, path, body, "Authorization", "Bearer token-" + name);
    };
  }
}
