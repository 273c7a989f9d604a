package dchat.client.api.accounts;

import java.util.List;
import java.util.Map;
import java.util.Set;

/** What people show about themselves, by the names of their accounts. */
public record Profiles(
    Map<String, DisplayName> displayNames,
    Map<String, ProfileCalls.Status> statuses,
    Set<String> deactivated,
    Map<String, List<Long>> limited,
    Map<String, Map<Long, String>> addedBy) {}
