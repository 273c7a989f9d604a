package dchat.http.endpoint;

import dchat.http.message.JsonFields;
import dchat.http.message.ProblemType;
import dchat.service.Tokens;

/**
 * The token of a new bot or webhook. Clients choose it themselves, so that it is the same if they
 * have to repeat the request. Otherwise a late copy of the first request could replace the token
 * that the client has.
 */
public final class ChosenToken {
  public static final String FIELD = "token";

  private ChosenToken() {}

  /** Returns a random token if the client has chosen none. */
  public static String in(JsonFields fields, Tokens tokens) {
    String token = fields.optional(FIELD).orElseGet(tokens::next);
    if (!token.matches("[A-Za-z0-9_-]{32,128}")) {
      throw ProblemType.WRONG_FIELD_TYPE.exception(
          FIELD, "token must be 32 to 128 random characters of A-Z a-z 0-9 _ -.");
    }
    return token;
  }
}
