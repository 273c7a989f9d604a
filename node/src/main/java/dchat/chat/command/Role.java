package dchat.chat.command;

import java.util.Optional;
import java.util.stream.Stream;

/** The permissions of an account. Each role includes the previous ones. */
public enum Role {
  MEMBER("member"),
  /** For programs. Can send ten times as much as a member. */
  BOT("bot"),
  /** Can delete messages, mute, ban and invite people. */
  MODERATOR("moderator"),
  /** Can also change the policy and other people's roles. */
  OWNER("owner");

  private final String code;

  Role(String code) {
    this.code = code;
  }

  /** The role's name in the API and in the stored format. */
  public String code() {
    return code;
  }

  public boolean includes(Role other) {
    return compareTo(other) >= 0;
  }

  public static Optional<Role> ofCode(String code) {
    return Stream.of(values()).filter(role -> role.code.equals(code)).findAny();
  }
}
