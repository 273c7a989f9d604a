package dchat.http;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import org.junit.jupiter.api.Test;

/** Clients show a problem's detail to people, who have never seen the names of the API's fields. */
class FieldWordsTest extends HttpTest {
  /** The field, the beginning of the detail, and the request. */
  private static final String CASES =
      """
      remindAt|The time must|PUT /v1/rooms/ops/messages/ID/saved {'remindAt':'2999-01-01T00:00:00Z'}
      remindAt|The time must|PUT /v1/rooms/ops/messages/ID/saved {'remindAt':'2001-01-01T00:00:00Z'}
      until|The end must|PUT /v1/accounts/me/pause {'until':'2999-01-01T00:00:00Z'}
      reason|The reason has 300|PUT /v1/reports/r1 {'room':'ops','message':'ID','reason':'LONG'}
      expect|The interval must|POST /v1/hooks {'name':'hb','room':'ops','expect':5}
      to|The URL must|POST /v1/hooks {'name':'ci','room':'ops','to':'ci','word':'!ci'}
      name|The name must|POST /v1/hooks {'name':'a b','room':'ops'}
      expires|The expiry must|POST /v1/invitations {'expires':'soon'}
      """;

  @Test
  void a_typed_value_is_named_in_plain_words() throws Exception {
    var chat = new PopulatedChat(start());
    chat.join("olga");
    chat.createRoom("olga", "ops");
    String id = chat.post("olga", "ops", "hello");
    for (String line : CASES.lines().toList()) {
      String[] row = line.replace("ID", id).replace("LONG", "x".repeat(300)).split("\\|");
      String[] request = row[2].replace('\'', '"').split(" ", 3);
      JsonNode problem = chat.ask("olga", request[0], request[1], request[2]).json();

      assertThat(problem.path("field").asText()).as("%s", problem).isEqualTo(row[0]);
      assertThat(problem.path("detail").asText()).startsWith(row[1]);
    }
  }
}
