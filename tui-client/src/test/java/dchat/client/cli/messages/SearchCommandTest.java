package dchat.client.cli.messages;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

class SearchCommandTest {
  @Test
  void a_name_gets_back_the_quotes_that_the_shell_removed() {
    assertThat(SearchCommand.query(List.of("from:ann lee", "disk")))
        .isEqualTo("from:\"ann lee\" disk");
    assertThat(SearchCommand.query(List.of("from:Jan de Vries")))
        .isEqualTo("from:\"Jan de Vries\"");
  }

  @Test
  void a_whole_query_in_one_argument_is_unchanged() {
    assertThat(
            List.of(
                "from:ann disk full",
                "from:Ann disk",
                "from:\"Ann Lee\" Acme",
                "from:Ann in:ops Acme"))
        .allSatisfy(query -> assertThat(SearchCommand.query(List.of(query))).isEqualTo(query));
  }
}
