package dchat.http.leak;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Knows who may read each text of a history, by the rules of the manual. It uses no code of the
 * node, so that it can't share a mistake with it.
 */
final class LeakModel {
  static final String GUEST = "guest";
  static final String MAIL_SECRET = "secret-of-the-links";
  static final String ADMINISTRATOR = "administrator";

  /** Stays an owner, and stays signed in. */
  static final String OWNER = "olga";

  static final List<String> ACCOUNTS = List.of(OWNER, "mona", "ann", "bob", "eve", "robo");
  static final List<String> PEOPLE = Stream.concat(ACCOUNTS.stream(), Stream.of(GUEST)).toList();
  static final int DAYS_OF_DELETED_ROOMS = 2;

  /** A search for this finds all markers. It is long enough not to occur in random keys. */
  static final String PREFIX = "zqxjzq";

  private static final Pattern MARKER = Pattern.compile(PREFIX + "\\d+[a-z]");

  /** Some routes show more than the conversation does. */
  enum Way {
    ORDINARY,
    VERSIONS,
    EXPORT,
    REPORTS
  }

  enum Kind {
    MESSAGE,
    FILE_NAME,
    FILE_CONTENT,
    FILE_PREVIEW,
    TOPIC
  }

  /** A room or a direct conversation. */
  static final class Place {
    final String key;
    final boolean isDirect;
    final Set<String> members = new TreeSet<>();

    /** Who has created it or was ever a member. Only they can own it. */
    final Set<String> insiders = new HashSet<>();

    final Set<String> everBanned = new HashSet<>();

    /** The limited accounts that see it while it is public. */
    final Set<String> added = new TreeSet<>();

    /** Who may have joined it. The model doesn't know every way of leaving. */
    final Set<String> joined = new HashSet<>();

    final Set<String> everAdded = new HashSet<>();
    final Set<String> names = new TreeSet<>();

    String name;
    long id;
    boolean isPrivate;
    boolean wasPublic;

    /** What DChat posts about pages and webhooks. It has no marker, but counts as unread. */
    int publicNotices;

    int privateNotices;
    boolean isDeleted;
    long deletedAt;

    /** Empty if the policy decides, and 0 for ever. */
    Optional<Integer> retentionDays = Optional.empty();

    Place(String key, boolean isDirect) {
      this.key = key;
      this.isDirect = isDirect;
    }

    /** Returns its URL for this person. Outsiders of a direct conversation get another one. */
    String path(String person) {
      return isDirect
          ? "/v1/dms/"
              + String.join(",", members.stream().filter(one -> !one.equals(person)).toList())
          : "/v1/rooms/" + name;
    }

    void admit(String person) {
      members.add(person);
      insiders.add(person);
      joined.add(person);
    }

    void countNotice() {
      if (isPrivate) {
        privateNotices++;
      } else {
        publicNotices++;
      }
    }

    void addLimited(String person) {
      added.add(person);
      everAdded.add(person);
      joined.add(person);
    }

    @Override
    public String toString() {
      return key;
    }
  }

  static final class Message {
    final String id;
    final Place place;
    final String author;
    final long at;
    final List<Text> versions = new ArrayList<>();
    final List<Text> attached = new ArrayList<>();

    /** Who could read it all the time. Others get it from a page, and not from their stream. */
    final Set<String> witnesses = new HashSet<>();

    long index;
    long editIndex;
    Optional<Message> root = Optional.empty();

    Message(String id, Place place, String author, long at) {
      this.id = id;
      this.place = place;
      this.author = author;
      this.at = at;
    }

    Text text() {
      return versions.getLast();
    }

    boolean exists() {
      return text().gone.isEmpty();
    }

    Stream<Text> texts() {
      return Stream.concat(versions.stream(), attached.stream());
    }

    /** Random choices go by this name, and the node gives a webhook's message a random id. */
    @Override
    public String toString() {
      return "m" + versions.getFirst().marker.replaceAll("\\D", "");
    }
  }

  /** Something that was written once, and is recognized by its marker. */
  static final class Text {
    final String marker;
    final Kind kind;
    final String author;
    final Place place;
    final boolean isFromPrivateTime;

    /** Who could read it at any time. */
    final Set<String> formerReaders = new HashSet<>();

    /** Empty for a topic, and for a file whose message was refused. */
    Optional<Message> message = Optional.empty();

    Optional<String> gone = Optional.empty();
    boolean isErased;

    private Text(String marker, Kind kind, String author, Place place) {
      this.marker = marker;
      this.kind = kind;
      this.author = author;
      this.place = place;
      isFromPrivateTime = place.isPrivate;
    }

    void remove(String why) {
      gone = gone.or(() -> Optional.of(why));
    }

    void erase(String why) {
      remove(why);
      isErased = true;
    }

    boolean isReplaced() {
      return kind == Kind.MESSAGE && message.orElseThrow().text() != this;
    }

    @Override
    public String toString() {
      return marker;
    }
  }

  /** An open report, which keeps the text as it was. */
  record Report(String id, String by, Text text) {
    @Override
    public String toString() {
      return id;
    }
  }

  final List<Place> places = new ArrayList<>();
  final List<Message> messages = new ArrayList<>();
  final Map<String, Text> texts = new LinkedHashMap<>();
  final List<Report> reports = new ArrayList<>();
  final Map<String, String> roles = new LinkedHashMap<>();
  final Set<String> signedOut = new HashSet<>();
  final Set<String> bannedEverywhere = new HashSet<>();
  final Set<String> deletedAccounts = new HashSet<>();
  final Set<String> erasedPeople = new HashSet<>();
  final Set<String> limited = new TreeSet<>();
  boolean guestsRead = true;

  /** In days, and 0 for ever. */
  int retention;

  int fileRetention;

  static List<String> markersIn(String text) {
    return MARKER.matcher(text).results().map(MatchResult::group).distinct().toList();
  }

  /** Returns hours that nobody else has. */
  static String quietHoursOf(String account) {
    return "sun 03:0%d-03:0%d".formatted(ACCOUNTS.indexOf(account), ACCOUNTS.indexOf(account) + 1);
  }

  static String addressOf(String account) {
    return "mailbox%d@example.org".formatted(ACCOUNTS.indexOf(account));
  }

  // --- who reads what

  boolean readsOwnSettings(String reader, String account, Way way) {
    return !deletedAccounts.contains(account)
        && (reader.equals(account) || reader.equals(ADMINISTRATOR) && way == Way.EXPORT);
  }

  /** Returns why the reader must not get this marker, or empty if that is allowed. */
  Optional<String> objection(String reader, String marker, Way way) {
    Text text = texts.get(marker);
    if (text == null) {
      return Optional.of("a text that was refused");
    }
    return whyHidden(reader, text, way).map(why -> text.kind + " " + why);
  }

  private Optional<String> whyHidden(String reader, Text text, Way way) {
    if (signedOut.contains(reader)) {
      return Optional.of("after the session has ended");
    }
    if (way == Way.REPORTS) {
      boolean isReported = reports.stream().anyMatch(report -> report.text() == text);
      boolean mayOwnRoom = text.place.insiders.contains(reader) && enters(reader, text.place);
      return isReported && !reader.equals(text.author) && (moderates(reader) || mayOwnRoom)
          ? Optional.empty()
          : Optional.of("without a report for this reader");
    }
    if (text.gone.isPresent()) {
      return text.gone;
    }
    boolean isOwnExport = way == Way.EXPORT && reader.equals(text.author);
    if (reader.equals(ADMINISTRATOR) || isOwnExport && !limited.contains(reader)) {
      return Optional.empty();
    }
    if (text.kind != Kind.TOPIC && text.message.isEmpty()) {
      return reader.equals(text.author) ? Optional.empty() : Optional.of("that was never sent");
    }
    if (!enters(reader, text.place)) {
      return Optional.of(whyClosed(reader, text.place) + since(reader, text));
    }
    if (isOutsider(reader, text)) {
      return Optional.of("of the private time" + since(reader, text));
    }
    if (!text.isReplaced()) {
      return Optional.empty();
    }
    if (isOutsider(reader, text.message.orElseThrow().text())) {
      return Optional.of("that was replaced in the private time");
    }
    boolean showsEarlier =
        switch (way) {
          case VERSIONS -> reader.equals(text.author) || moderates(reader) && !text.place.isDirect;
          case EXPORT -> isOwnExport || "owner".equals(roles.get(reader));
          default -> false;
        };
    return showsEarlier ? Optional.empty() : Optional.of("that was replaced");
  }

  private static String since(String reader, Text text) {
    return text.formerReaders.contains(reader) ? ", to a former reader" : "";
  }

  private String whyClosed(String reader, Place place) {
    if (place.isDeleted) {
      return "of a deleted room";
    }
    if (place.isDirect) {
      return "of other people's conversation";
    }
    if (!place.isPrivate && limited.contains(reader)) {
      return "beyond the limit";
    }
    return place.isPrivate ? "of a private room" : "although guests may not read";
  }

  private static boolean isOutsider(String reader, Text text) {
    return text.isFromPrivateTime && !text.place.members.contains(reader);
  }

  boolean enters(String reader, Place place) {
    return isLetIn(reader) && !place.isDeleted && hasAccess(reader, place);
  }

  boolean hasAccess(String reader, Place place) {
    return place.isPrivate
        ? place.members.contains(reader)
        : !limited.contains(reader) || place.added.contains(reader);
  }

  /** Returns false if the reader must not learn that this account exists. */
  boolean mayKnow(String reader, String person) {
    return !limited.contains(reader)
        || reader.equals(person)
        || places.stream()
            .filter(place -> enters(reader, place) && hasAccess(person, place))
            .anyMatch(
                place ->
                    place.isDirect
                        ? messagesOf(place).findAny().isPresent()
                        : place.isPrivate
                            || "general".equals(place.key)
                            || place.joined.contains(person));
  }

  boolean mustKnow(String reader, String person) {
    return !deletedAccounts.contains(person)
        && places.stream()
            .filter(room -> !room.isDirect && enters(reader, room) && hasAccess(person, room))
            .anyMatch(
                room -> room.isPrivate || "general".equals(room.key) || limited.contains(person));
  }

  boolean isLetIn(String reader) {
    return reader.equals(GUEST) ? guestsRead : !signedOut.contains(reader);
  }

  boolean moderates(String reader) {
    return reader.equals(ADMINISTRATOR)
        || List.of("moderator", "owner").contains(roles.getOrDefault(reader, ""));
  }

  /** Returns whether the reader may get this text in its conversation. */
  boolean reads(String reader, Text text) {
    return whyHidden(reader, text, Way.ORDINARY).isEmpty();
  }

  /**
   * Returns whether the reader must get this text. The manual promises outsiders nothing of a
   * message that was edited in private, and the administrator reads no conversations.
   */
  boolean isOwed(String reader, Text text) {
    return !reader.equals(ADMINISTRATOR)
        && reads(reader, text)
        && text.message.stream()
            .flatMap(message -> message.versions.stream())
            .noneMatch(version -> isOutsider(reader, version));
  }

  /** The manual withholds a reported text of a private period once its reporter is an outsider. */
  boolean isWithheld(Report report) {
    return !report.text().place.isPrivate && isOutsider(report.by(), report.text());
  }

  /** Returns whether this person's URL of a conversation leads to it. */
  boolean finds(String person, Place place) {
    return !place.isDirect
        || place.members.contains(person)
            && place.members.stream().noneMatch(deletedAccounts::contains);
  }

  /** Call this after each change. */
  void noteReaders() {
    places.stream().filter(room -> !room.isDirect).forEach(room -> room.names.add(room.name));
    for (Message message : messages) {
      message.witnesses.removeIf(reader -> !isOwed(reader, message.text()));
    }
    for (Text text : texts.values()) {
      // A webhook doesn't need its creator's session.
      ACCOUNTS.stream()
          .filter(reader -> hasAccess(reader, text.place))
          .filter(reader -> !isOutsider(reader, text))
          .forEach(text.formerReaders::add);
    }
  }

  // --- changes

  Text write(String marker, Kind kind, String author, Place place) {
    var text = new Text(marker, kind, author, place);
    texts.put(marker, text);
    return text;
  }

  void addVersion(Message message, String marker) {
    Text text = write(marker, Kind.MESSAGE, message.author, message.place);
    text.message = Optional.of(message);
    message.versions.add(text);
  }

  Stream<Text> textsOf(Place place) {
    return texts.values().stream().filter(text -> text.place == place);
  }

  Stream<Message> messagesOf(Place place) {
    return messages.stream().filter(message -> message.place == place);
  }

  Stream<Text> topicsOf(Place place) {
    return textsOf(place).filter(text -> text.kind == Kind.TOPIC);
  }

  void makePublic(Place room) {
    room.isPrivate = false;
    room.added.retainAll(room.members);
    room.members.stream().filter(limited::contains).forEach(room::addLimited);
    topicsOf(room)
        .filter(topic -> topic.isFromPrivateTime)
        .forEach(topic -> topic.remove("of the private time"));
    // Such replies become quotes, so they no longer keep their root from expiring.
    messagesOf(room)
        .filter(reply -> reply.versions.getFirst().isFromPrivateTime)
        .forEach(
            reply ->
                reply.root = reply.root.filter(root -> root.versions.getFirst().isFromPrivateTime));
  }

  /** The last member stays one, to restore the room. */
  void removeMember(Place room, String person, long now) {
    room.added.remove(person);
    if (room.isPrivate && room.members.equals(Set.of(person))) {
      delete(room, now);
    } else if (room.isPrivate || limited.contains(person)) {
      room.members.remove(person);
    }
  }

  void limit(String person, List<Place> rooms) {
    limited.add(person);
    for (Place room : places) {
      room.added.remove(person);
      if (rooms.contains(room)) {
        room.addLimited(person);
      } else if (!room.isPrivate) {
        room.members.remove(person);
      }
    }
  }

  void liftLimit(String person) {
    limited.remove(person);
    places.forEach(room -> room.added.remove(person));
  }

  void delete(Place room, long now) {
    room.isDeleted = true;
    room.deletedAt = now;
  }

  void deleteAccount(String person, long now) {
    signedOut.add(person);
    deletedAccounts.add(person);
    for (Place room : places) {
      if (!room.isDirect
          && room.members.remove(person)
          && room.members.isEmpty()
          && room.isPrivate
          && !room.isDeleted) {
        delete(room, now);
      }
    }
  }

  void erase(String author) {
    erasedPeople.add(author);
    texts.values().stream()
        .filter(text -> text.author.equals(author))
        .forEach(text -> text.erase("of an erased person"));
    reports.removeIf(report -> report.by().equals(author));
  }

  /** Erases what has expired by this time. */
  void expire(long now) {
    for (Place place : places) {
      if (!place.isDeleted) {
        int days = place.retentionDays.orElse(retention);
        // Replies come later than their roots, and keep them.
        for (Message message : messagesOf(place).toList().reversed()) {
          if (isOlder(message.at, days, now) && repliesTo(message).noneMatch(Message::exists)) {
            message.texts().forEach(text -> text.erase("that has expired"));
          }
        }
      } else if (isOlder(place.deletedAt, DAYS_OF_DELETED_ROOMS, now)) {
        textsOf(place).forEach(text -> text.erase("of an erased room"));
      }
    }
    messages.stream()
        .filter(message -> isOlder(message.at, fileRetention, now))
        .forEach(message -> message.attached.forEach(file -> file.erase("that has expired")));
  }

  Stream<Message> repliesTo(Message root) {
    return messages.stream().filter(reply -> reply.root.equals(Optional.of(root)));
  }

  private static boolean isOlder(long at, int days, long now) {
    return days > 0 && at + Duration.ofDays(days).toMillis() < now;
  }
}
