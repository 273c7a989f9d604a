package dchat.client.importer.exports;

import java.util.Map;
import java.util.Set;

/**
 * What the cluster remembers of earlier imports from one chat.
 *
 * @param isFirst whether there were none
 * @param chosen the accounts that an owner has chosen or confirmed, by the ids of people; empty for
 *     a person who is to get none
 * @param newAccounts the accounts that were registered after the first import
 */
public record EarlierImports(boolean isFirst, Map<String, String> chosen, Set<String> newAccounts) {
  static final EarlierImports NONE = new EarlierImports(true, Map.of(), Set.of());
}
