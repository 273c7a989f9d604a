package dchat.client.api.common;

import java.util.Optional;

/**
 * A signed-in user.
 *
 * @param token the secret that identifies the session
 * @param chat the id of the chat that issued the token. The token is never sent to other chats;
 *     empty for no restriction
 */
public record Session(String name, String token, Optional<String> chat) {
  public Session(String name, String token) {
    this(name, token, Optional.empty());
  }

  public String authorization() {
    return "Bearer " + token;
  }

  /** Doesn't contain the token. */
  @Override
  public String toString() {
    return "Session[" + name + "]";
  }
}
