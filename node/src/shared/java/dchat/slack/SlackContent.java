package dchat.slack;

/**
 * A converted message.
 *
 * @param text all of it, however long; empty if it has none. May contain control characters
 * @param notShown how many parts, such as menus, the text only names
 * @param previews how many previews of links were left out
 */
public record SlackContent(String text, int notShown, int previews) {}
