package dchat.storage;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dchat.tls.Authority;
import dchat.tls.TlsFiles;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.ResultSet;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/** A server that offers TLS. The servers of all other tests don't. */
@Tag("gate")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class PostgresTlsTest {
  @RegisterExtension static final Postgres POSTGRES = new Postgres().withOwnServer();

  @TempDir static Path folder;
  private TlsFiles keys;

  @BeforeAll
  void offerTls() throws Exception {
    keys = new Authority("the CA").issue(folder.resolve("server"), "postgres");
    POSTGRES
        .server()
        .offerTls(
            keys,
            "hostnossl only_tls all 127.0.0.1/32 reject",
            "hostssl never_tls dchat 127.0.0.1/32 reject");
  }

  @Test
  void tls_is_used_without_any_setting() throws Exception {
    assertThat(isEncrypted(POSTGRES.server().database("either"))).containsOnly(true);
  }

  @Test
  void no_connection_needs_plain_text() throws Exception {
    assertThat(isEncrypted(POSTGRES.server().database("only_tls"))).containsOnly(true);
  }

  @Test
  void a_server_that_refuses_tls_for_this_user_still_works() throws Exception {
    assertThat(isEncrypted(POSTGRES.server().database("never_tls"))).containsOnly(false);
  }

  @Test
  void a_ca_adds_verification() throws Exception {
    PostgresSettings database = POSTGRES.server().database("verified");
    assertThat(isEncrypted(trusting(keys, database))).containsOnly(true);

    TlsFiles foreign = new Authority("another CA").issue(folder.resolve("foreign"), "postgres");
    assertThatThrownBy(() -> isEncrypted(trusting(foreign, database)))
        .isInstanceOf(StorageException.class)
        .hasMessageContaining("certification path");
  }

  private static PostgresSettings trusting(TlsFiles ca, PostgresSettings old) {
    return new PostgresSettings(
        old.host(), old.port(), old.database(), old.user(), old.password(), ca.ca());
  }

  /** Returns an answer for each connection of the node. */
  private static List<Boolean> isEncrypted(PostgresSettings database) throws Exception {
    DataPlace place = new DataPlace.Postgres(database);
    place.isNew();
    try (NodeData data = place.open(new Identity("node0", "test"));
        Connection connection = data.chat().writer().getConnection();
        ResultSet rows =
            connection
                .createStatement()
                .executeQuery(
                    "SELECT ssl FROM pg_stat_ssl JOIN pg_stat_activity USING (pid)"
                        + " WHERE datname = current_database() AND usename = current_user")) {
      List<Boolean> all = new ArrayList<>();
      while (rows.next()) {
        all.add(rows.getBoolean(1));
      }
      return all;
    }
  }
}
