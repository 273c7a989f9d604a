package dchat.health;

import dchat.chat.health.StoredMatter;
import dchat.health.Observations.Seen;
import dchat.service.SingleSignOn;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.IntSupplier;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/** Finds settings that a new or restored server lacks. */
final class SettingsChecks {
  private SettingsChecks() {}

  /** Nodes differ in a setting that must agree. */
  record Differences() implements Check {
    @Override
    public String kind() {
      return "settings";
    }

    @Override
    public List<Finding> find(Facts facts) {
      Map<String, Map<String, String>> nodesByKeyAndHash = new TreeMap<>();
      for (Seen node : facts.seen().members()) {
        for (var setting : node.report().map(NodeReport::settings).orElse(Map.of()).entrySet()) {
          nodesByKeyAndHash
              .computeIfAbsent(setting.getKey(), key -> new LinkedHashMap<>())
              .merge(setting.getValue(), node.name(), "%s, %s"::formatted);
        }
      }
      nodesByKeyAndHash.values().removeIf(sides -> sides.size() == 1);
      Map<String, String> keysBySides = new TreeMap<>();
      nodesByKeyAndHash.forEach(
          (key, sides) ->
              keysBySides.merge(String.join(" versus ", sides.values()), key, "%s, %s"::formatted));
      String text =
          keysBySides.entrySet().stream()
              .map(one -> "%s (%s)".formatted(one.getValue(), one.getKey()))
              .collect(Collectors.joining("; "));
      String advice = "Give all nodes the same values, and restart them one at a time.";
      return text.isEmpty()
          ? List.of()
          : List.of(
              Finding.of(kind(), "Settings differ between nodes: " + text + ".", advice, true));
    }

    @Override
    public Optional<String> ending(StoredMatter matter, Optional<Seen> node, Facts facts) {
      return facts.seen().voters(voter -> voter.report().isEmpty()).isEmpty()
          ? Optional.of("All nodes have the same settings again.")
          : Optional.empty();
    }
  }

  /**
   * Accounts are linked to a provider, but this node has none, as after a restore.
   *
   * @param issuers of the links; blocks on the disk
   */
  record NoProvider(SingleSignOn sso, Supplier<List<String>> issuers) implements Check {
    @Override
    public String kind() {
      return "sso-provider";
    }

    @Override
    public List<Finding> find(Facts facts) {
      List<String> linked = sso.isEnabled() ? List.of() : issuers.get();
      String text =
          "Accounts are linked to %s, but single sign-on isn't configured on %s. Users who are disabled at the provider keep their access."
              .formatted(String.join(", ", linked), facts.seen().status().self());
      String advice =
          "Set dchat.accounts.oidc on every node, or remove the links: see `dchat manual"
              + " admin/single-sign-on`.";
      return linked.isEmpty() ? List.of() : List.of(Finding.of(kind(), text, advice, true));
    }

    @Override
    public Optional<String> ending(StoredMatter matter, Optional<Seen> node, Facts facts) {
      return Optional.of(
          sso.isEnabled()
              ? "The leader has single sign-on again."
              : "No account is linked any more.");
    }
  }

  /**
   * People expect mails, but this node has no mail server, as after a restore.
   *
   * @param hasHost whether {@code dchat.mail.host} is set, even if to {@code none}
   * @param addresses counts the confirmed ones; blocks on the disk
   */
  record NoMail(boolean hasHost, IntSupplier addresses) implements Check {
    @Override
    public String kind() {
      return "mail-settings";
    }

    @Override
    public List<Finding> find(Facts facts) {
      if (hasHost || addresses.getAsInt() == 0) {
        return List.of();
      }
      String text =
          "Users have confirmed their addresses, but e-mail isn't configured on %s. They get no mails."
              .formatted(facts.seen().status().self());
      String advice =
          "Set dchat.mail on every node: see `dchat manual admin/mail`. If the chat should send no"
              + " e-mail, set dchat.mail.host = none.";
      return List.of(Finding.of(kind(), text, advice, true));
    }

    @Override
    public Optional<String> ending(StoredMatter matter, Optional<Seen> node, Facts facts) {
      return Optional.of(
          hasHost ? "The leader has e-mail settings again." : "Nobody expects e-mail any more.");
    }
  }
}
