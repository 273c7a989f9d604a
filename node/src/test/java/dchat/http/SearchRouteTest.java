package dchat.http;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The parameters and answers of {@code /v1/search}. */
class SearchRouteTest extends HttpTest {
  private Person ann;

  @BeforeEach
  void open() throws Exception {
    ann = new PopulatedChat(start()).person("ann");
    ann.write("/v1/rooms/general", "m1", "Two invoices");
    ann.write("/v1/rooms/general", "m2", "the invoice");
    node.awaitIndexed();
  }

  @Test
  void each_message_has_its_matches_and_filters_apply_to_every_page() {
    JsonNode both = ann.get("/v1/search?q=invoices+from:me").json();
    assertThat(both.path("matches")).hasToString("[{\"text\":[[4,11]]},{\"text\":[[4,12]]}]");

    String first = "/v1/search?q=from:ann+in:general&limit=1";
    String older = first + "&before=" + ann.get(first).json().path("prev").asText();
    assertThat(ann.values(older, "id")).containsExactly("m1");
    assertThat(ann.get(first).json().has("stoppedEarly")).isFalse();
  }

  @Test
  void a_reply_is_found_and_names_its_thread() throws Exception {
    ann.put("/v1/rooms/general/messages/r1", "{\"text\":\"It is paid\",\"thread\":\"m2\"}");
    node.awaitIndexed();

    assertThat(ann.get("/v1/search?q=paid+in:general").json().path("messages"))
        .extracting(hit -> hit.path("thread").asText() + ": " + hit.at("/root/text").asText())
        .containsExactly("m2: the invoice");
  }

  @Test
  void dates_are_in_utc_unless_the_request_has_a_time_zone() {
    // The messages are from 2023-11-14, 22:13 UTC.
    assertThat(ann.values("/v1/search?q=on:2023-11-14", "id")).hasSize(2);
    assertThat(ann.values("/v1/search?q=on:2023-11-14&timeZone=Asia/Tokyo", "id")).isEmpty();
    assertThat(ann.values("/v1/search?q=on:2023-11-15&timeZone=+09:00", "id")).hasSize(2);
    assertThat(ann.get("/v1/search?q=on:today&timeZone=Mars").code())
        .isEqualTo("invalid-parameter");
  }

  @Test
  void a_wrong_filter_is_refused_with_its_reason() {
    for (String filter : new String[] {"from:nobody", "in:nowhere", "before:2026-02-30"}) {
      var refused = ann.get("/v1/search?q=invoice+" + filter);
      assertThat(refused.code()).isEqualTo("invalid-parameter");
      assertThat(refused.json().path("detail").asText()).contains(filter.split(":")[1]);
    }
  }
}
