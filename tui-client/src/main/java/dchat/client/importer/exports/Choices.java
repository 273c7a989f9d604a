package dchat.client.importer.exports;

import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * What an owner says about people and their accounts.
 *
 * @param chosen accounts by names in the other chat; empty for none
 * @param confirmed accounts that belong to the people whom they match
 * @param listCode confirms all matches, if it is still their {@link Match#code}
 */
public record Choices(
    Map<String, String> chosen, List<String> confirmed, Optional<String> listCode) {}
