package dchat.sso;

import dchat.chat.command.ChatSyntax;
import dchat.chat.command.MailCommand.SetAddress;
import dchat.chat.command.SsoCommand.Identity;
import dchat.http.message.ProblemException;
import dchat.http.message.Valid;
import java.text.Normalizer;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** What the provider says about a person, in the chat's terms. People choose some of it. */
record Claims(String issuer, Map<String, Object> values) {
  private static final int MAX_CLAIM_CHARACTERS = 320;
  private static final Set<String> OF_ADDRESS = Set.of("email", "email_verified", "xms_edov");

  /** Adds the claims of the userinfo endpoint that these lack. */
  Claims with(Map<String, Object> userInfo) {
    Map<String, Object> all = new HashMap<>(userInfo);
    Map<String, Object> own = new HashMap<>(values);
    // That one address is verified says nothing about another.
    if (!own.containsKey("email")) {
      own.keySet().removeAll(OF_ADDRESS);
    } else if (!text("email").equals(new Claims(issuer, userInfo).text("email"))) {
      all.keySet().removeAll(OF_ADDRESS);
    }
    all.putAll(own);
    return new Claims(issuer, all);
  }

  /** Returns whether the userinfo endpoint could add to what a new account needs. */
  boolean lackProfile() {
    return !Stream.of("email", "name").allMatch(values::containsKey)
        || !values.containsKey("email_verified") && Vendor.of(issuer) != Vendor.ENTRA;
  }

  /** Returns whether the provider has found the person, and doesn't only repeat the subject. */
  boolean describePerson(String groupsClaim) {
    return strings(groupsClaim).isPresent()
        || Stream.of("email", "name", "preferred_username", "given_name", "family_name")
            .anyMatch(values::containsKey);
  }

  Identity identity() {
    String subject = String.valueOf(values.get("sub"));
    String label = text("email").or(() -> text("preferred_username")).orElse(subject);
    return new Identity(issuer, subject, ProviderException.printable(label));
  }

  /** Returns the domain that the provider vouches for. */
  Optional<String> domain() {
    // Anybody can make a private Google account with a company's address, and keep it for ever.
    Optional<String> domain =
        Vendor.of(issuer) == Vendor.GOOGLE
            ? text("hd")
            : text("email")
                .filter(address -> isTrue("email_verified") || isVerifiedByEntra())
                .filter(address -> address.matches("[^@]+@[^@]+"))
                .map(address -> address.substring(address.indexOf('@') + 1));
    return domain
        .filter(name -> name.matches("[A-Za-z0-9.-]+"))
        .map(name -> name.toLowerCase(Locale.ROOT));
  }

  /** Returns the person's address, if it is in the domain that the provider vouches for. */
  Optional<String> address() {
    return text("email")
        .filter(SetAddress::isAddress)
        .filter(
            it -> domain().filter(it.substring(it.indexOf('@') + 1)::equalsIgnoreCase).isPresent());
  }

  private boolean isVerifiedByEntra() {
    return Vendor.of(issuer) == Vendor.ENTRA
        && (isTrue("xms_edov") || "1".equals(values.get("xms_edov")));
  }

  private boolean isTrue(String claim) {
    return String.valueOf(values.get(claim)).equalsIgnoreCase("true");
  }

  /** Returns a name for a new account, then others that the person may have chosen earlier. */
  List<String> names() {
    List<String> names =
        Stream.of("preferred_username", "email", "name", "given_name")
            .flatMap(claim -> text(claim).stream())
            .map(Claims::accountName)
            .filter(name -> !name.isEmpty())
            // account-17 stands for a deleted account, and a second "account" would get a number.
            .flatMap(name -> Stream.of(name.replaceFirst("^account(?=(-\\d+)?$)", "user"), name))
            .distinct()
            .toList();
    return names.isEmpty() ? List.of("user") : names;
  }

  private static String accountName(String text) {
    String local = text.replaceFirst("(?s)@.*", "").replaceFirst("(?s).*\\\\", "");
    String name =
        Normalizer.normalize(local, Normalizer.Form.NFKD)
            .toLowerCase(Locale.ROOT)
            .replace("ß", "ss")
            .replace('ø', 'o')
            .replace('ł', 'l')
            .replace('ı', 'i')
            .replaceAll("[\\p{M}'’]", "")
            .replaceAll("[^a-z0-9_.-]+", ".")
            .replaceFirst("^[_.-]+", "");
    return ChatSyntax.withEnding(name, "").replaceFirst("[_.-]+$", "");
  }

  /** Returns the person's full name, if the chat allows it as a display name. */
  Optional<String> displayName() {
    try {
      return text("name").map(name -> Valid.displayName("name", name));
    } catch (ProblemException e) {
      return Optional.empty();
    }
  }

  /** Returns whether the provider has left out a claim for its size, as Entra ID does. */
  boolean isElsewhere(String claim) {
    return values.get("_claim_names") instanceof Map<?, ?> names && names.containsKey(claim);
  }

  /** Returns the strings of a claim. Its name may be a path such as {@code realm_access.roles}. */
  Optional<List<String>> strings(String claim) {
    Object value = values.get(claim);
    if (value == null) {
      value = values;
      for (String step : claim.split("\\.", -1)) {
        value = value instanceof Map<?, ?> object ? object.get(step) : null;
      }
    }
    return switch (value) {
      case Collection<?> list -> Optional.of(list.stream().map(String::valueOf).toList());
      // Zitadel's roles are the keys of an object.
      case Map<?, ?> object -> Optional.of(object.keySet().stream().map(String::valueOf).toList());
      case String one -> Optional.of(List.of(one));
      case null, default -> Optional.empty();
    };
  }

  private Optional<String> text(String claim) {
    return values.get(claim) instanceof String text
            && !text.isBlank()
            && text.length() <= MAX_CLAIM_CHARACTERS
        ? Optional.of(text)
        : Optional.empty();
  }
}
