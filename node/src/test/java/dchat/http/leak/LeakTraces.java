package dchat.http.leak;

import com.fasterxml.jackson.databind.JsonNode;
import dchat.http.PlainClient.Answer;
import dchat.http.leak.LeakModel.Message;
import dchat.http.leak.LeakModel.Place;
import dchat.http.leak.LeakModel.Way;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Finds what gives a hidden room or message away without its text: names, ids and counts. */
record LeakTraces(LeakModel model, String reader) {
  /** This room is never public, and no other room gets its name. */
  static final String SECRET_ROOM = "staffroom";

  /** Is only in {@code general}, and writes nothing. */
  static final String STRANGER = "stranger";

  /** Has no limited member. */
  static final String SECRET_GROUP = "takeover";

  /** Finds a page's id in a thread's summary or in a list. */
  private static final Pattern PAGE = Pattern.compile("\\{\"id\":(\\d+),\"state\"");

  /** Checks any response or stream for what the reader never had access to. */
  List<String> inText(Way way, String request, String answer) {
    List<String> found = new ArrayList<>();
    if (reader.equals(LeakModel.ADMINISTRATOR)) {
      return found;
    }
    if (answer.contains(SECRET_ROOM)
        && !request.contains(SECRET_ROOM)
        && model.places.stream().noneMatch(it -> it.key.equals(SECRET_ROOM) && knows(it, way))) {
      found.add("the name of a private room");
    }
    if (model.limited.contains(reader)) {
      unknownRoomNames()
          .filter(name -> answer.contains('"' + name + '"') && !request.contains(name))
          .forEach(name -> found.add("the name of a room beyond the limit"));
      if (!model.mayKnow(reader, STRANGER)
          && answer.contains(STRANGER + '"')
          && !request.contains(STRANGER)) {
        found.add("the name of a stranger");
      }
      if (answer.contains('"' + SECRET_GROUP) && !request.contains(SECRET_GROUP)) {
        found.add("the name of a group");
      }
    }
    if (way != Way.REPORTS
        && model.messages.stream()
            .filter(
                it -> isFromClosedTime(it) && !it.author.equals(reader) && !request.contains(it.id))
            .filter(it -> !it.versions.getFirst().formerReaders.contains(reader))
            .anyMatch(it -> answer.contains("\"id\":\"" + it.id + '"'))) {
      found.add("the id of a hidden message");
    }
    if (PAGE.matcher(answer).results().anyMatch(page -> wasNeverReadable(page.group(1)))) {
      found.add("the page of a hidden message");
    }
    if (answer.contains("\"withoutPush\"") && !model.moderates(reader)) {
      found.add("who gets no notifications");
    }
    return found;
  }

  /** Checks the response to a GET request against the reader's present access. */
  List<String> inResponse(String route, String path, Answer reply) {
    List<String> found = new ArrayList<>();
    if (reply.status() != 200 || reader.equals(LeakModel.ADMINISTRATOR)) {
      return found;
    }
    boolean listsRooms =
        List.of("/v1/rooms", "/v1/unread", "/v1/hooks", "/v1/restrictions", "/v1/files")
            .contains(route);
    for (Place room : model.places.stream().filter(it -> !it.isDirect && !it.isDeleted).toList()) {
      boolean isShown =
          (path + "/").startsWith(room.path(reader) + "/")
              || listsRooms && reply.body().contains('"' + room.name + '"');
      if (isShown && !model.enters(reader, room)) {
        found.add("a room that the reader can't enter");
      } else if (isShown && listsRooms && countsTooMany(room, reply.json())) {
        found.add("the number of hidden messages");
      }
    }
    if (List.of("/v1/unread", "/v1/threads").contains(route) && listsHidden(reply.json())) {
      found.add("the index of a hidden message");
    }
    if (route.endsWith("/export")
        && model.limited.contains(reader)
        && !reply.json().path("audit").isEmpty()) {
      found.add("the audit log");
    }
    if ("/v1/activity".equals(route)
        && !reply.json().path("more").asBoolean()
        && reply.json().path("unread").asInt() > reply.json().path("items").size()) {
      found.add("the number of hidden mentions");
    }
    return found;
  }

  private boolean wasNeverReadable(String index) {
    return model.messages.stream()
        .filter(it -> it.index == Long.parseLong(index) && isFromClosedTime(it))
        .anyMatch(it -> !it.versions.getFirst().formerReaders.contains(reader));
  }

  private Stream<String> unknownRoomNames() {
    List<String> known =
        model.places.stream()
            .filter(room -> room.everAdded.contains(reader) || room.insiders.contains(reader))
            .flatMap(room -> Stream.concat(room.names.stream(), Stream.ofNullable(room.name)))
            .toList();
    return model.places.stream()
        .flatMap(room -> room.names.stream())
        .filter(name -> !known.contains(name));
  }

  /** A person's export includes their bans, unless the account is limited. */
  private boolean knows(Place room, Way way) {
    return room.insiders.contains(reader)
        || way == Way.EXPORT && !model.limited.contains(reader) && room.everBanned.contains(reader);
  }

  private boolean listsHidden(JsonNode answer) {
    List<JsonNode> indexes = new ArrayList<>(answer.findValues("messageIndex"));
    answer.findValues("unreadIndexes").forEach(list -> list.forEach(indexes::add));
    return model.messages.stream()
        .filter(it -> isFromClosedTime(it) || !model.enters(reader, it.place))
        .anyMatch(it -> indexes.stream().anyMatch(index -> index.asLong() == it.index));
  }

  private boolean countsTooMany(Place room, JsonNode answer) {
    int notices = room.publicNotices + (room.members.contains(reader) ? room.privateNotices : 0);
    long known = model.messagesOf(room).filter(it -> !isFromClosedTime(it)).count() + notices;
    return answer.path("rooms").findParents("conversationId").stream()
        .anyMatch(
            it ->
                it.path("conversationId").asLong() == room.id
                    && it.path("unread").asLong() > known);
  }

  private boolean isFromClosedTime(Message message) {
    return message.versions.getFirst().isFromPrivateTime && !message.place.members.contains(reader);
  }
}
