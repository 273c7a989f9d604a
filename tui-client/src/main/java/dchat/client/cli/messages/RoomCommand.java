package dchat.client.cli.messages;

import dchat.client.api.ConversationId;
import dchat.client.api.rooms.RoomCalls;
import dchat.client.cli.common.Answers;
import dchat.client.cli.common.ApiOptions;
import dchat.client.text.RoomText;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;
import picocli.CommandLine.TypeConversionException;

/** Lists, creates, joins, renames and archives rooms. */
@Command(
    name = "room",
    description = {
      "List, create, join, leave, rename and archive rooms.",
      "Uses your session, or the admin token, which can't list or create private rooms."
    },
    footer = {
      "",
      "Examples:",
      "  dchat room rename ops operations",
      "  dchat room archive launch-2025",
      "  dchat room list --archived"
    },
    subcommands = {
      RoomCommand.ListRooms.class,
      RoomCommand.Create.class,
      RoomMembership.Join.class,
      RoomMembership.Leave.class,
      RoomMembership.Default.class,
      RoomCommand.Posting.class,
      RoomCommand.Rename.class,
      RoomCommand.Archive.class,
      RoomCommand.Unarchive.class
    })
public final class RoomCommand implements Runnable {
  @Spec private CommandSpec spec;

  @Override
  public void run() {
    throw new ParameterException(
        spec.commandLine(),
        "add a command: list, create, join, leave, default, posting, rename, archive or unarchive");
  }

  /** Accepts a room's name with or without its {@code #}. */
  static final class RoomName implements ITypeConverter<String> {
    @Override
    public String convert(String text) {
      ConversationId room = ConversationId.parse(text);
      if (room.isDirect() || !room.isValid()) {
        throw new TypeConversionException(
            "'" + text + "' isn't a room's name: use 1 to 32 characters of A-Z a-z 0-9 _ . -");
      }
      return room.name();
    }
  }

  /** {@code dchat room list}. */
  @Command(
      name = "list",
      description = "List the rooms that you can read, with their former names and topics.",
      footer = {"", "Examples:", "  dchat room list", "  dchat room list --archived"})
  static final class ListRooms implements Callable<Integer> {
    @Mixin private ApiOptions api;

    @Option(names = "--archived", description = "List the archived rooms instead.")
    private boolean archived;

    @Override
    public Integer call() {
      api.preferringUser();
      return archived
          ? api.run(RoomCalls.listArchived(), all -> RoomText.list(all, "no room is archived"))
          : api.run(RoomCalls.list(), all -> RoomText.list(all, "there are no rooms"));
    }
  }

  /** {@code dchat room create}. */
  @Command(
      name = "create",
      description = {
        "Create a room, which you own. Succeeds if the room already exists.",
        "Without a session, the admin token creates a public room that has no owner."
      },
      footer = {"", "Examples:", "  dchat room create inc-42", "  dchat room create pay --private"})
  static final class Create implements Callable<Integer> {
    @Spec private CommandSpec spec;
    @Mixin private ApiOptions api;

    @Parameters(paramLabel = "NAME", converter = RoomName.class, description = "Its name.")
    private String room;

    @Option(names = "--private", description = "Let only its members see it.")
    private boolean isPrivate;

    @Override
    public Integer call() {
      if (api.preferringUser().lacksNamedSession()) {
        // On a server, the admin token would otherwise create a room that this user doesn't own.
        return Answers.refused(spec, "sign-in-required", "Sign in first.");
      }
      return api.run(
          RoomCalls.create(room, isPrivate),
          reply ->
              List.of(
                  "#" + room + (reply.body().has("index") ? " is created" : " already exists")));
    }
  }

  /** {@code dchat room posting}. */
  @Command(
      name = "posting",
      description = {
        "Show or decide who may post in a room. Its owner and moderators always may.",
        "Everybody can still react, and reply in threads."
      },
      footer = {
        "",
        "Examples:",
        "  dchat room posting news --only ann,office",
        "  dchat room posting news --everybody"
      })
  static final class Posting implements Callable<Integer> {
    @Spec private CommandSpec spec;
    @Mixin private ApiOptions api;

    @Parameters(paramLabel = "ROOM", converter = RoomName.class, description = "The room.")
    private String room;

    @Option(
        names = "--only",
        arity = "0..1",
        paramLabel = "NAMES",
        description = "Let only these accounts and groups post, separated by commas.")
    private Optional<String> only = Optional.empty();

    @Option(names = "--everybody", description = "Let everybody post.")
    private boolean everybody;

    @Override
    public Integer call() {
      if (everybody && only.isPresent()) {
        throw new ParameterException(spec.commandLine(), "choose --only or --everybody");
      }
      if (only.isPresent()) {
        List<String> names =
            Stream.of(only.get().split("[\\s,@]+")).filter(name -> !name.isEmpty()).toList();
        return api.run(RoomCalls.restrictPosts(room, names), RoomText.restricted(room, names));
      }
      return everybody
          ? api.run(RoomCalls.allowPosts(room), RoomText.open(room))
          : api.preferringUser().run(RoomCalls.get(room), RoomText::posting);
    }
  }

  /** {@code dchat room rename}. */
  @Command(
      name = "rename",
      description = {
        "Rename a room. For its owner and moderators.",
        "The former name keeps working until another room takes it."
      },
      footer = {"", "Example:", "  dchat room rename ops operations"})
  static final class Rename implements Callable<Integer> {
    @Mixin private ApiOptions api;

    @Parameters(
        index = "0",
        paramLabel = "ROOM",
        converter = RoomName.class,
        description = "The room.")
    private String room;

    @Parameters(
        index = "1",
        paramLabel = "NEW_NAME",
        converter = RoomName.class,
        description = "Its new name.")
    private String name;

    @Override
    public Integer call() {
      return api.run(RoomCalls.rename(room, name), RoomText.renamed(room, name));
    }
  }

  /** {@code dchat room archive}. */
  @Command(
      name = "archive",
      description = {
        "Make a room read-only and remove it from the list of rooms.",
        "For its owner and moderators. Its messages and files can still be read and searched."
      },
      footer = {"", "Example:", "  dchat room archive launch-2025"})
  static final class Archive implements Callable<Integer> {
    @Mixin private ApiOptions api;

    @Parameters(paramLabel = "ROOM", converter = RoomName.class, description = "The room.")
    private String room;

    @Override
    public Integer call() {
      return api.run(RoomCalls.setArchived(room, true), RoomText.archived(room, true));
    }
  }

  /** {@code dchat room unarchive}. */
  @Command(
      name = "unarchive",
      description = "Put an archived room back on the list, and let people post in it again.",
      footer = {"", "Example:", "  dchat room unarchive launch-2025"})
  static final class Unarchive implements Callable<Integer> {
    @Mixin private ApiOptions api;

    @Parameters(paramLabel = "ROOM", converter = RoomName.class, description = "The room.")
    private String room;

    @Override
    public Integer call() {
      return api.run(RoomCalls.setArchived(room, false), RoomText.archived(room, false));
    }
  }
}
