package dchat.http.endpoint.account;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dchat.chat.account.Account;
import dchat.chat.account.Session;
import dchat.chat.command.SessionRef;
import dchat.chat.push.PushHistory;
import dchat.chat.push.Subscriber;
import dchat.http.message.Json;
import dchat.service.Services;
import java.util.List;
import java.util.Optional;

/** An account's devices as JSON: those with a session, and those that get only pages. */
final class DeviceList {
  private DeviceList() {}

  /**
   * Blocks on the disk.
   *
   * @param current the reader's session, if the devices are their own
   */
  static ObjectNode of(Services services, long account, Optional<SessionRef> current) {
    long now = services.clock().millis();
    List<Subscriber> subscribers = new PushHistory(services.history()).subscribersOf(account);
    ObjectNode json = Json.object();
    ArrayNode sessions = json.putArray("sessions");
    for (Session one :
        services.accounts().withId(account).map(Account::sessions).orElse(List.of())) {
      if (one.livesAt(now)) {
        ObjectNode entry = sessions.addObject().put("id", Long.toString(one.index()));
        entry.setAll(json(one));
        entry.put("push", subscribers.stream().anyMatch(it -> it.session() == one.index()));
        current.ifPresent(own -> entry.put("current", own.session() == one.index()));
      }
    }
    ArrayNode pagesOnly = json.putArray("pagesOnly");
    for (Subscriber one : subscribers) {
      if (one.getsOnlyPages(now)) {
        pagesOnly
            .addObject()
            .put("id", Long.toString(one.session()))
            .put("device", one.name())
            .put("sessionEndedAt", Json.time(one.endMillis()));
      }
    }
    return json;
  }

  static ObjectNode json(Session session) {
    return Json.object()
        .put("device", session.device().map(Session.Device::name).orElse(""))
        .put("address", session.device().map(Session.Device::address).orElse(""))
        .put("createdAt", Json.time(session.createdAtMillis()))
        .put("lastUsed", Json.time(session.usedAtMillis()));
  }
}
