package dchat.client.api.accounts;

/**
 * The name that others see instead of an account's.
 *
 * @param mistakable whether others have the same name or a similar one
 */
public record DisplayName(String name, boolean mistakable) {}
