package dchat.client.api.accounts;

import java.util.Map;

/** What people show about themselves, by the names of their accounts. */
public record Profiles(
    Map<String, DisplayName> displayNames, Map<String, ProfileCalls.Status> statuses) {}
