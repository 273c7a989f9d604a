package dchat.http;

import static org.assertj.core.api.Assertions.assertThat;

import dchat.chat.command.AccountCommand.SetDisplayName;
import dchat.chat.command.AsMember;
import dchat.chat.command.AttentionCommand.Join;
import dchat.chat.command.ChatCommand;
import dchat.chat.command.ChatResult;
import dchat.chat.command.CommandCodec;
import dchat.chat.command.Conversation;
import dchat.chat.command.LogCommand;
import dchat.chat.command.Mentioning;
import dchat.chat.command.Mentions;
import dchat.chat.command.MessageCommand.MoveMarker;
import dchat.chat.command.MessageCommand.SendDirect;
import dchat.chat.command.ModerationCommand.ChangePolicy;
import dchat.chat.command.Origin;
import dchat.chat.command.PeopleCommand.SetStatus;
import dchat.chat.command.RoomCommand.AddPrivateRoom;
import dchat.chat.command.RoomCommand.AddToRoom;
import dchat.raft.log.LogEntry;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Random;
import java.util.stream.IntStream;

/**
 * Fills a node with a large company, and two readers who have missed nine tenths of its messages.
 * Every tenth room is private. The last tenth of the messages is in the upper half of the rooms, so
 * the newest messages of {@link #FEW} lie far back.
 */
final class LargeCompany {
  /** Has joined {@code general} and the lowest {@link #OWN_ROOMS} rooms. */
  static final String FEW = "few";

  /** Has joined every room. */
  static final String ALL = "all-rooms";

  /** Has created every room. */
  static final String OWNER = "member0";

  static final int ACCOUNTS = Integer.getInteger("dchat.many.accounts", 40);
  static final int ROOMS = Integer.getInteger("dchat.many.rooms", 20);
  static final int MESSAGES = Integer.getInteger("dchat.many.messages", 6_000);
  static final int OWN_ROOMS = Math.min(49, ROOMS / 2);

  /** The readers' direct conversations. */
  static final int PARTNERS = 30;

  private static final List<String> READERS = List.of(FEW, ALL);
  private static final int ROOMS_PER_MEMBER = 20;
  private static final int BATCH = 1_000;

  // One message in so many.
  private static final int CHANNEL_EVERY = 5_000;
  private static final int READERS_EVERY = 300;
  private static final int DIRECT_EVERY = 50;
  private static final int MENTION_EVERY = 20;

  /** The number of unread messages that mention the readers. */
  static final int MISSED =
      (int) IntStream.range(MESSAGES / 10, MESSAGES).filter(LargeCompany::mentionsReaders).count();

  private final PopulatedChat chat;
  private final Random random = new Random(1);
  private final List<LogCommand> waiting = new ArrayList<>();

  private LargeCompany(PopulatedChat chat) {
    this.chat = chat;
  }

  static void fill(PopulatedChat chat) {
    var company = new LargeCompany(chat);
    company.addAccounts();
    company.addRooms();
    IntStream.range(0, MESSAGES / 10).forEach(company::addMessage);
    company.readEverything();
    IntStream.range(MESSAGES / 10, MESSAGES).forEach(company::addMessage);
    company.flush();
  }

  private void addAccounts() {
    List<String> names = new ArrayList<>();
    IntStream.range(0, ACCOUNTS - READERS.size()).forEach(i -> names.add("member" + i));
    names.addAll(READERS);
    for (String name : names) {
      chat.join(name, Duration.ofDays(90).toMillis());
      add(new SetDisplayName(by(name), chat.account(name), Optional.of("Colleague " + name)));
      if (random.nextInt(10) == 0) {
        add(new SetStatus(by(name), chat.account(name), "away", OptionalLong.empty()));
      }
    }
  }

  private void addRooms() {
    add(new ChangePolicy(PopulatedChat.ADMINISTRATOR, Map.of("new-rooms", "directory")));
    for (int room = 0; room < ROOMS; room++) {
      add(
          isPrivate(room)
              ? new AddPrivateRoom(by(OWNER), "room" + room)
              : new AsMember(
                  chat.session(OWNER), new ChatCommand.RoomAdd(chat.id(), OWNER, "room" + room)));
      join(ALL, room);
      if (room < OWN_ROOMS) {
        join(FEW, room);
      }
    }
    for (int member = 1; member < ACCOUNTS - READERS.size(); member++) {
      for (int i = 0; i < ROOMS_PER_MEMBER; i++) {
        join("member" + member, random.nextInt(ROOMS));
      }
    }
  }

  private static boolean isPrivate(int room) {
    return room % 10 == 9;
  }

  private void join(String name, int room) {
    add(
        isPrivate(room)
            ? new AddToRoom(by(OWNER), "room" + room, chat.account(name))
            : new Join(chat.session(name), new Conversation.InRoom("room" + room), true));
  }

  private void readEverything() {
    for (String reader : READERS) {
      read(reader, "general");
      IntStream.range(0, ALL.equals(reader) ? ROOMS : OWN_ROOMS)
          .forEach(room -> read(reader, "room" + room));
    }
  }

  private void read(String reader, String room) {
    add(new MoveMarker(chat.session(reader), new Conversation.InRoom(room), Long.MAX_VALUE));
  }

  private static boolean mentionsReaders(int number) {
    return number % CHANNEL_EVERY == 1 || number % READERS_EVERY == 2;
  }

  private void addMessage(int number) {
    int room =
        number < MESSAGES - MESSAGES / 10
            ? random.nextInt(ROOMS)
            : random.nextInt(ROOMS / 2, ROOMS);
    if (number % CHANNEL_EVERY == 1) {
      var channel = new Mentions(List.of("channel"), List.of(), List.of(), List.of(), true);
      add(new Mentioning(channel, post(OWNER, "general", "@channel").encoded()));
    } else if (mentionsReaders(number)) {
      // Those that they have read are in their own rooms, and the others in any public room.
      int any = number < MESSAGES / 10 ? room % OWN_ROOMS : room;
      add(mention(isPrivate(any) ? any - 1 : any, READERS));
    } else if (number % DIRECT_EVERY == 3) {
      addDirectMessage();
    } else if (number % MENTION_EVERY == 4) {
      add(mention(room, List.of(member())));
    } else {
      add(post(author(room), "room" + room, ""));
    }
  }

  /** A tenth goes to the readers, and the others to one of five colleagues of the sender. */
  private void addDirectMessage() {
    boolean toReader = random.nextInt(10) == 0;
    int members = ACCOUNTS - READERS.size();
    int from = random.nextInt(toReader ? PARTNERS : members);
    String to =
        toReader
            ? READERS.get(random.nextInt(READERS.size()))
            : "member" + (from + random.nextInt(1, 6)) % members;
    add(new SendDirect(chat.id(), chat.session("member" + from), chat.account(to), text("")));
  }

  private LogCommand mention(int room, List<String> names) {
    List<Long> accounts = names.stream().map(chat::account).toList();
    return new Mentioning(
        new Mentions(names, accounts, List.of(), List.of(), false),
        post(author(room), "room" + room, "@" + String.join(" @", names)).encoded());
  }

  private LogCommand post(String author, String room, String beginning) {
    return new AsMember(
        chat.session(author), new ChatCommand.Chat(chat.id(), author, text(beginning), room));
  }

  private String text(String beginning) {
    return beginning + " please have a look at ticket " + random.nextInt(5_000) + " before lunch";
  }

  private String author(int room) {
    return isPrivate(room) ? OWNER : member();
  }

  private String member() {
    return "member" + random.nextInt(ACCOUNTS - READERS.size());
  }

  private Origin by(String name) {
    return Origin.member(chat.session(name), "");
  }

  private void add(LogCommand command) {
    waiting.add(command);
    if (waiting.size() == BATCH) {
      flush();
    }
  }

  private void flush() {
    List<LogEntry> entries = new ArrayList<>();
    long index = chat.node.chat.lastAppliedIndex();
    for (LogCommand command : waiting) {
      index++;
      entries.add(
          new LogEntry(index, 1, HttpFixture.T0 + index, LogEntry.Kind.COMMAND, command.encoded()));
    }
    waiting.clear();
    assertThat(chat.node.chat.apply(entries).stream().map(CommandCodec::decodeResult))
        .hasOnlyElementsOfType(ChatResult.Accepted.class);
  }
}
