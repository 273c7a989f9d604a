package dchat.client.importer.exports;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** Creates the people of an import, for accounts without real names. */
public final class KnownPeople {
  private KnownPeople() {}

  /** Returns the people of a first import in which an owner has confirmed all accounts. */
  public static People confirmed(List<String> accounts, Map<String, String> chosen) {
    return of(accounts, chosen, accounts, new EarlierImports(true, Map.of(), Set.of()));
  }

  static People of(
      List<String> accounts,
      Map<String, String> chosen,
      List<String> confirmed,
      EarlierImports earlier) {
    return new People(
        accounts.stream().collect(Collectors.toMap(name -> name, name -> "")),
        Set.of(),
        new Choices(chosen, confirmed, Optional.empty()),
        chat -> earlier);
  }
}
