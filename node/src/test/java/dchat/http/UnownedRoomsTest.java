package dchat.http;

import static org.assertj.core.api.Assertions.assertThat;

import dchat.http.HttpFixture.Reply;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The admin token creates and lists public rooms. */
class UnownedRoomsTest extends HttpTest {
  private static final String OPS = "/v1/rooms/ops";

  private Person admin;
  private Person olga;

  @BeforeEach
  void open() throws Exception {
    start();
    admin = new Person(node, "administrator", node.adminToken.orElseThrow().text());
    new PopulatedChat(node);
    olga = Person.registered(node, "olga");
  }

  @Test
  void a_room_is_created_once_and_audited_whatever_the_policy_says() {
    olga.patch("/v1/policy", "{\"guests\":\"deny\",\"rooms.create\":\"moderators\"}");
    assertThat(admin.put(OPS, "").status()).isEqualTo(201);
    assertThat(admin.put(OPS, "").status()).isEqualTo(200);
    assertThat(admin.values("/v1/rooms", "name")).containsExactly("general", "ops");
    assertThat(olga.values("/v1/audit", "action")).containsOnlyOnce("room-create");
    assertProblem(node.get("/v1/rooms"), 401, "sign-in-required");
  }

  @Test
  void it_is_not_in_the_export_of_a_guest() {
    admin.put(OPS, "");
    node.apply(HttpFixture.say("m1", "general", "hello"));
    String guest = node.get("/v1/rooms/general/messages").json().at("/messages/0/user").asText();
    assertThat(admin.get("/v1/accounts/~" + guest + "/export").body())
        .contains("hello")
        .doesNotContain("\"ops\"");
  }

  /** Restoring reads the room from the tables again, as a restart does. */
  @Test
  void it_has_no_owner_until_it_is_given_one() {
    Person bob = Person.registered(node, "bob");
    admin.put(OPS, "");
    assertThat(admin.values(OPS, "owner")).isEmpty();
    assertProblem(bob.delete(OPS), 403, "not-allowed");
    assertThat(olga.delete(OPS).status()).isEqualTo(200);
    assertThat(olga.ask("POST", OPS + "/restore", "").status()).isEqualTo(200);
    assertThat(admin.values(OPS, "owner")).isEmpty();

    admin.patch(OPS, "{\"owner\":\"bob\"}");
    assertThat(bob.delete(OPS).status()).isEqualTo(200);
    assertThat(bob.ask("POST", OPS + "/restore", "").status()).isEqualTo(200);
    assertThat(admin.values(OPS, "owner")).containsExactly("bob");
  }

  @Test
  void private_rooms_stay_closed() {
    olga.put(OPS, "{\"private\":true}");
    Reply taken = admin.put(OPS, "");
    assertProblem(taken, 409, "room-exists");
    assertThat(taken.body()).contains("A private room");
    Reply hidden = admin.put("/v1/rooms/pay", "{\"private\":true}");
    assertProblem(hidden, 403, "not-allowed");
    assertThat(hidden.body()).contains("only public rooms");
    assertProblem(admin.get(OPS), 404, "unknown-room");
    assertThat(admin.values("/v1/rooms", "name")).containsExactly("general");

    olga.patch(OPS, "{\"name\":\"pay\"}");
    assertProblem(admin.put(OPS, ""), 409, "name-taken");
    olga.patch("/v1/rooms/pay", "{\"archived\":true}");
    assertThat(admin.values("/v1/rooms?archived=true", "name")).isEmpty();
  }
}
