package dchat.client.tui;

import dchat.client.api.ActivePeople;
import dchat.client.api.ChatEvent;
import dchat.client.api.ClusterStatus;
import dchat.client.api.Library;
import dchat.client.api.MessageDetails;
import dchat.client.api.Outcome;
import dchat.client.api.PartOutcome;
import dchat.client.api.Progress;
import dchat.client.api.Room;
import dchat.client.api.SearchOutcome;
import dchat.client.api.Session;
import dchat.client.api.SharedFile;
import dchat.client.api.SignInOutcome;
import dchat.client.api.StreamEvent;
import dchat.client.api.Survey;
import dchat.client.tui.model.DisplayNames;
import dchat.client.tui.text.Sanitizer;
import java.time.Instant;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Sanitizes all texts from the cluster before they enter the model. */
final class Incoming {
  private Incoming() {}

  static StreamEvent clean(StreamEvent event) {
    return switch (event) {
      case StreamEvent.Snapshot s ->
          new StreamEvent.Snapshot(
              s.cursor(),
              s.rooms().stream()
                  .map(r -> new Room(line(r.name()), r.createdAt(), line(r.topic())))
                  .toList(),
              s.lines().stream().map(Incoming::clean).toList(),
              s.unread().map(Incoming::clean));
      case StreamEvent.Happened(ChatEvent happened) -> new StreamEvent.Happened(clean(happened));
      case StreamEvent.Typing t -> new StreamEvent.Typing(line(t.user()), line(t.talk()));
      case StreamEvent.PeopleChanged p -> p;
      case StreamEvent.RoleChanged r -> new StreamEvent.RoleChanged(line(r.role()));
      case StreamEvent.Read r -> new StreamEvent.Read(line(r.talk()), r.marker());
      case StreamEvent.SessionOver o ->
          new StreamEvent.SessionOver(o.reader(), line(o.code()), line(o.detail()));
      case StreamEvent.Heartbeat h ->
          new StreamEvent.Heartbeat(
              line(h.node()),
              h.leader().map(Incoming::line),
              h.term(),
              h.commitIndex(),
              h.appliedIndex());
      case StreamEvent.Offline o ->
          new StreamEvent.Offline(
              o.failures().stream()
                  .map(f -> new StreamEvent.Failure(f.node(), line(f.reason())))
                  .toList(),
              o.retryIn());
      case StreamEvent.OtherChat o -> o;
      case StreamEvent.Connecting c -> c;
      case StreamEvent.Live l -> l;
    };
  }

  static Outcome clean(Outcome outcome) {
    return switch (outcome) {
      case Outcome.Done c -> c;
      case Outcome.Rejected r -> new Outcome.Rejected(line(r.code()), line(r.detail()));
      case Outcome.Unknown u -> new Outcome.Unknown(line(u.detail()));
      case Outcome.NoLeader n -> new Outcome.NoLeader(line(n.detail()));
    };
  }

  static SearchOutcome clean(SearchOutcome outcome) {
    return switch (outcome) {
      case SearchOutcome.Found(List<ChatEvent> lines, Optional<Instant> missingSince) ->
          new SearchOutcome.Found(lines.stream().map(Incoming::clean).toList(), missingSince);
      case SearchOutcome.Failed(String reason) -> new SearchOutcome.Failed(line(reason));
    };
  }

  static SignInOutcome clean(SignInOutcome outcome) {
    return switch (outcome) {
      case SignInOutcome.SignedIn(Session session) ->
          new SignInOutcome.SignedIn(
              new Session(line(session.name()), session.token(), session.chat()));
      case SignInOutcome.Elsewhere e -> e;
      case SignInOutcome.Refused r -> new SignInOutcome.Refused(line(r.code()), line(r.detail()));
      case SignInOutcome.Failed f -> new SignInOutcome.Failed(line(f.detail()));
    };
  }

  static PartOutcome clean(PartOutcome outcome) {
    return switch (outcome) {
      case PartOutcome.Page p ->
          new PartOutcome.Page(
              p.lines().stream().map(Incoming::clean).toList(), p.older(), p.newer());
      case PartOutcome.Failed f -> new PartOutcome.Failed(f.definite(), line(f.reason()));
    };
  }

  static List<String> clean(List<String> names) {
    return names.stream().map(Incoming::line).toList();
  }

  static DisplayNames displayNames(List<Library.DisplayName> names) {
    Map<String, DisplayNames.Shown> shown = new HashMap<>();
    names.forEach(
        one ->
            shown.put(
                line(one.account()), new DisplayNames.Shown(line(one.name()), one.mistakable())));
    return new DisplayNames(shown);
  }

  static ActivePeople clean(ActivePeople people) {
    Map<String, Instant> spoke = new HashMap<>();
    people.spoke().forEach((name, at) -> spoke.put(line(name), at));
    return new ActivePeople(
        clean(people.connected()), spoke, Set.copyOf(clean(List.copyOf(people.guests()))));
  }

  private static Map<String, Integer> clean(Map<String, Integer> unread) {
    Map<String, Integer> clean = new LinkedHashMap<>();
    unread.forEach((talk, count) -> clean.put(line(talk), count));
    return clean;
  }

  static Progress clean(Progress progress) {
    return progress instanceof Progress.Retrying r
        ? new Progress.Retrying(line(r.reason()), r.pause(), r.mayBeCommitted())
        : progress;
  }

  static Survey clean(Survey survey) {
    return new Survey(survey.replies().stream().map(Incoming::clean).toList());
  }

  private static Survey.Reply clean(Survey.Reply reply) {
    ClusterStatus s = reply.status();
    return new Survey.Reply(
        reply.from(),
        new ClusterStatus(
            line(s.node()),
            line(s.role()),
            s.leader().map(Incoming::line),
            s.term(),
            s.commitIndex(),
            s.appliedIndex(),
            s.lastLogIndex(),
            s.trouble().map(Incoming::line),
            s.members().stream().map(Incoming::clean).toList()),
        reply.roundTrip());
  }

  private static ClusterStatus.Member clean(ClusterStatus.Member m) {
    return new ClusterStatus.Member(
        line(m.id()),
        line(m.suffrage()),
        line(m.raft()),
        m.http(),
        m.leader(),
        m.matchIndex(),
        m.lag(),
        m.lastContactMillis(),
        m.reachable(),
        m.presence().map(Incoming::line));
  }

  private static ChatEvent clean(ChatEvent e) {
    return new ChatEvent(
        e.index(),
        e.type(),
        line(e.user()),
        said(e),
        line(e.talk()),
        e.id(),
        e.at(),
        e.standing(),
        clean(e.details()));
  }

  private static MessageDetails clean(MessageDetails details) {
    Map<String, List<String>> reactions = new LinkedHashMap<>();
    details.reactions().forEach((emoji, names) -> reactions.put(line(emoji), clean(names)));
    return new MessageDetails(
        details
            .answered()
            .map(q -> new MessageDetails.Quote(q.id(), line(q.user()), Sanitizer.text(q.text()))),
        Collections.unmodifiableMap(reactions),
        details.flags(),
        details.files().stream()
            .map(
                file ->
                    new SharedFile(
                        file.id(),
                        line(file.name()),
                        line(file.type()),
                        file.size(),
                        file.width(),
                        file.height()))
            .toList());
  }

  /**
   * Returns the text of a message. If nothing is left after sanitizing, it must not look like a
   * deleted message.
   */
  private static String said(ChatEvent e) {
    String text = Sanitizer.text(e.text());
    return text.isEmpty() && !e.text().isEmpty() ? "\uFFFD" : text;
  }

  private static String line(String text) {
    return Sanitizer.line(text);
  }
}
