package dchat.http;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dchat.chat.command.AccountCommand.InviteLimited;
import dchat.chat.command.ChatResult.Reason;
import dchat.chat.command.ChatResult.Rejected;
import dchat.chat.command.CommandCodec;
import dchat.chat.command.Conversation;
import dchat.chat.command.LogCommand;
import dchat.chat.command.MessageCommand;
import dchat.chat.command.ModerationCommand.ChangePolicy;
import dchat.chat.command.Origin;
import dchat.chat.command.PeopleCommand.SetLimited;
import dchat.chat.command.Role;
import dchat.chat.command.RoomCommand;
import dchat.http.HttpFixture.Reply;
import dchat.raft.RaftActor;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Eve is limited to the public room "project", which she shares with Ann. Olga owns the chat. */
@Tag("gate")
class LimitedAccountsTest extends HttpTest {
  private static final String LIMIT = "/v1/accounts/eve/limited";
  private static final String PROJECT = "/v1/rooms/project";

  private PopulatedChat chat;

  @BeforeEach
  void open() throws Exception {
    chat = new PopulatedChat(start());
    List.of("olga", "ann", "bob", "eve").forEach(chat::join);
    done("olga", "PATCH /v1/policy {'new-rooms':'directory'}");
    chat.createRoom("ann", "project");
    done("olga", "PUT " + LIMIT + " {'rooms':['project']}");
  }

  private Reply ask(String who, String request) {
    String[] parts = request.replace('\'', '"').split(" ", 3);
    return chat.ask(who, parts[0], parts[1], parts.length == 3 ? parts[2] : "");
  }

  private JsonNode done(String who, String request) {
    Reply reply = ask(who, request);
    assertThat(reply.status()).as(request + reply.body()).isBetween(200, 204);
    return reply.json();
  }

  private EventReader stream(String query) {
    return node.events("/v1/events" + query, "Authorization", "Bearer token-eve");
  }

  private static JsonNode next(EventReader stream, String type) throws Exception {
    EventReader.Event event = stream.nextChange();
    while (List.of("people", "preferences").contains(event.type())) {
      event = stream.nextChange();
    }
    assertThat(event.type()).as("%s", event).isEqualTo(type);
    return event.data();
  }

  private static List<String> rooms(JsonNode list) {
    return list.path("rooms").findValuesAsText("name");
  }

  private static String registration(JsonNode invitation) {
    return "POST /v1/accounts {'name':'carl','password':'%s','invitation':%s}"
        .formatted(Person.PASSWORD, invitation.path("code"));
  }

  private JsonNode inviteToProjectAndGeneral() {
    return done("olga", "POST /v1/invitations {'limited':true,'rooms':['project','general']}");
  }

  private Person register(JsonNode invitation) {
    done("guest", registration(invitation));
    return Person.signedIn(node, "carl");
  }

  @Test
  void streams_follow_the_limit_and_the_rooms() throws Exception {
    long before = node.chat.lastAppliedIndex();
    try (EventReader open = stream("?scope=joined")) {
      assertThat(rooms(next(open, "snapshot"))).containsExactly("project");
      done("olga", "DELETE " + LIMIT);
      assertThat(rooms(next(open, "snapshot"))).containsExactly("general", "project");
      done("olga", "PUT " + LIMIT);
      assertThat(rooms(next(open, "snapshot"))).isEmpty();
      done("ann", "PUT " + PROJECT + "/members/eve");
      next(open, "room_add");
      chat.post("ann", "general", "internal");
      chat.post("ann", "project", "welcome");
      assertThat(next(open, "chat").path("text").asText()).isEqualTo("welcome");
      done("ann", "DELETE " + PROJECT + "/members/eve");
      next(open, "room_delete");
    }
    try (EventReader resumed = stream("?after=" + before)) {
      assertThat(rooms(next(resumed, "snapshot"))).isEmpty();
    }
  }

  @Test
  void typing_comes_only_from_shared_conversations() throws Exception {
    try (EventReader open = stream("")) {
      next(open, "snapshot");
      done("bob", "PUT /v1/dms/eve/star");
      done("ann", "PUT /v1/rooms/general/typing");
      done("bob", "PUT /v1/dms/eve/typing");
      done("ann", "PUT /v1/dms/bob,eve/typing");
      done("ann", "PUT " + PROJECT + "/typing");
      assertThat(next(open, "typing").path("room").asText()).isEqualTo("project");
    }
  }

  @Test
  void a_stranger_and_their_avatar_appear_with_their_first_direct_message() {
    done("bob", "PUT /v1/files/face?name=a.gif GIF89a!!!!!");
    done("bob", "PUT /v1/accounts/me/picture {'file':'face'}");
    assertProblem(ask("eve", "GET /v1/files/face"), 404, "unknown-file");
    var toBob =
        MessageCommand.DirectMessage.of(
            "m",
            chat.session("eve"),
            new Conversation.With(chat.account("bob"), "bob"),
            "hi",
            Optional.empty());
    assertThat(CommandCodec.decodeResult(node.apply(toBob.encoded())))
        .isEqualTo(new Rejected(Reason.UNKNOWN_ACCOUNT));

    done("bob", "PUT /v1/dms/eve/messages/m1 {'text':'hi'}");

    assertThat(ask("eve", "GET /v1/files/face").status()).isEqualTo(200);
    chat.apply(toBob);
  }

  @Test
  void mentions_do_not_cross_the_limit() {
    done("olga", "PUT /v1/groups/crew {'members':['ann','bob','eve']}");
    assertThat(
            done("ann", "POST /v1/rooms/general/audience {'text':'@eve'}")
                .at("/unreachable/0")
                .asText())
        .isEqualTo("eve");
    assertThat(
            done("eve", "POST " + PROJECT + "/audience {'text':'@ann @bob @nobody.'}")
                .path("unreachable"))
        .map(JsonNode::asText)
        .containsExactly("bob", "nobody");
    done("ann", "PUT /v1/rooms/general/messages/m1 {'text':'@eve'}");
    done("eve", "PUT " + PROJECT + "/messages/m2 {'text':'@bob @crew'}");
    done("olga", "DELETE " + LIMIT);

    assertThat(done("eve", "GET /v1/activity").path("items")).isEmpty();
    assertThat(done("bob", "GET /v1/activity").path("items")).isEmpty();
    assertThat(done("ann", "GET /v1/activity").path("items")).hasSize(1);
  }

  private boolean eveKnows(String name) {
    return node.services.peopleVisibleTo(chat.account("eve")).includes(chat.account(name));
  }

  /** Their read markers keep their rows in the table of members when they leave. */
  private void shareAPrivateRoomWithBob() {
    chat.createRoom("ann", "deal");
    chat.makePrivate("ann", "deal");
    for (String name : List.of("bob", "eve")) {
      done("ann", "PUT /v1/rooms/deal/members/" + name);
      chat.post("ann", "deal", "welcome");
      long index = node.chat.lastAppliedIndex();
      done(name, "PUT /v1/rooms/deal/read-marker {'index':%d}".formatted(index));
    }
    assertThat(eveKnows("bob")).isTrue();
  }

  @ParameterizedTest
  @ValueSource(strings = {"deal/members/bob", "deal/members/eve", "deal"})
  void people_are_known_only_while_a_private_room_is_shared(String removed) {
    shareAPrivateRoomWithBob();
    done("ann", "DELETE /v1/rooms/" + removed);

    assertThat(eveKnows("bob")).isFalse();
  }

  @Test
  void somebody_who_left_a_formerly_private_room_is_a_stranger() {
    shareAPrivateRoomWithBob();
    done("ann", "PATCH /v1/rooms/deal {'private':false}");
    done("bob", "DELETE /v1/rooms/deal/members/me");

    assertThat(eveKnows("bob")).isFalse();
  }

  @ParameterizedTest
  @ValueSource(strings = {"DELETE " + PROJECT, "PATCH " + PROJECT + " {'private':true}"})
  void people_are_known_only_while_a_public_room_is_shared(String change) {
    assertThat(eveKnows("ann")).isTrue();
    done("ann", change);

    assertThat(eveKnows("ann")).isFalse();
  }

  @Test
  void the_rooms_of_another_customer_make_nobody_known() {
    done("olga", "PUT /v1/accounts/bob/limited {'rooms':['general']}");

    assertThat(eveKnows("bob")).isFalse();
    assertThat(eveKnows("olga")).isFalse();
  }

  @Test
  void a_default_room_makes_no_deleted_account_known() {
    done("olga", "PUT " + LIMIT + " {'rooms':['general']}");
    assertThat(eveKnows("bob")).isTrue();
    done("olga", "DELETE /v1/accounts/bob");

    assertThat(eveKnows("bob")).isFalse();
  }

  @Test
  void only_the_accounts_own_groups_are_known_and_mentioned() {
    done("olga", "PUT /v1/groups/crew {'members':['ann','eve']}");
    done("olga", "PUT /v1/groups/board {'members':['ann']}");
    assertThat(done("eve", "GET /v1/groups").findValuesAsText("name")).containsExactly("crew");

    done("eve", "PUT " + PROJECT + "/messages/m1 {'text':'@board @eve'}");
    assertThat(done("ann", "GET /v1/activity").path("items")).isEmpty();
  }

  @Test
  void a_limit_stops_the_bots_of_a_former_owner() {
    chat.promote("ann", Role.OWNER);
    String token = done("ann", "POST /v1/bots {'name':'reader'}").path("token").asText();
    Person bot = new Person(node, "reader", token);
    chat.promote("ann", Role.MEMBER);
    assertThat(bot.get("/v1/rooms/general/messages").status()).isEqualTo(200);

    done("olga", "PUT /v1/accounts/ann/limited");

    assertThat(bot.get("/v1/rooms/general/messages").status()).isEqualTo(401);
  }

  @Test
  void a_moderator_cannot_be_limited() {
    chat.promote("ann", Role.MODERATOR);

    assertProblem(ask("olga", "PUT /v1/accounts/ann/limited"), 403, "limited-account");
  }

  /** The room may have become private after the route has looked it up. */
  @Test
  void a_limit_cannot_name_a_private_room() {
    chat.createPrivateRoom("ann", "deal");
    var rooms = Optional.of(List.of(node.chat.lastAppliedIndex()));
    var limit = new SetLimited(PopulatedChat.ADMINISTRATOR, chat.account("eve"), true, rooms);

    assertThat(CommandCodec.decodeResult(node.apply(limit.encoded())))
        .isEqualTo(new Rejected(Reason.UNKNOWN_ROOM));
  }

  @Test
  void an_invitation_that_is_used_up_adds_no_other_customer() {
    done("olga", "PUT /v1/accounts/bob/limited");
    String accept = acceptanceOf("{'limited':true,'rooms':['general'],'uses':1}");
    done("eve", accept);

    assertProblem(ask("bob", accept), 403, "invitation-invalid");
  }

  @Test
  void an_expired_invitation_adds_no_customer() {
    String accept = acceptanceOf("{'limited':true,'rooms':['general'],'expires':'10m'}");
    node.logMillis += Duration.ofMinutes(11).toMillis();

    assertProblem(ask("eve", accept), 403, "invitation-invalid");
  }

  @Test
  void an_invitation_to_a_public_room_does_not_open_its_private_time() {
    chat.createRoom("ann", "deal");
    chat.makePrivate("ann", "deal");
    chat.post("ann", "deal", "secret");
    done("ann", "PATCH /v1/rooms/deal {'private':false}");
    chat.post("ann", "deal", "welcome");
    done("eve", acceptanceOf("{'limited':true,'rooms':['deal']}"));

    assertThat(done("eve", "GET /v1/rooms/deal/messages").toString())
        .contains("welcome")
        .doesNotContain("secret");
  }

  @Test
  void an_invitation_gives_only_the_rooms_that_its_maker_still_sees() throws Exception {
    chat.promote("ann", Role.MODERATOR);
    chat.post("ann", "general", "internal");
    chat.createPrivateRoom("ann", "deal");
    chat.createPrivateRoom("ann", "board");
    done("ann", "PUT /v1/rooms/board/members/bob");
    JsonNode invitation =
        done("ann", "POST /v1/invitations {'limited':true,'rooms':['project','deal','board']}");
    assertThat(done("ann", "GET /v1/invitations").at("/invitations/0/rooms")).hasSize(3);
    assertThat(done("olga", "GET /v1/invitations").path("invitations")).isEmpty();
    assertThat(done("olga", "GET /v1/accounts/ann/holdings").path("invitations")).isEmpty();
    assertProblem(
        ask("olga", "POST /v1/invitations {'limited':true,'rooms':['deal']}"), 404, "unknown-room");
    done("ann", "DELETE /v1/rooms/board/members/me");

    Person carl = register(invitation);

    assertThat(rooms(carl.get("/v1/rooms").json())).containsExactly("project", "deal");
    assertThat(carl.eventsAfter(0).toString()).doesNotContain("internal", "board");
  }

  @Test
  void an_invitation_whose_only_room_is_deleted_creates_no_account() {
    JsonNode invitation = done("olga", "POST /v1/invitations {'limited':true,'rooms':['project']}");
    done("ann", "DELETE " + PROJECT);

    assertProblem(ask("guest", registration(invitation)), 403, "invitation-invalid");
  }

  @Test
  void a_room_that_is_public_again_stays_hidden_until_the_customer_is_added() throws Exception {
    long before = node.chat.lastAppliedIndex();
    try (EventReader open = stream("")) {
      next(open, "snapshot");
      chat.makePrivate("ann", "project");
      next(open, "room_delete");
      done("ann", "PATCH " + PROJECT + " {'private':false}");
      chat.post("ann", "project", "internal");
      assertThat(rooms(done("eve", "GET /v1/rooms"))).isEmpty();
      assertThat(done("ann", "GET /v1/people").findValuesAsText("by")).isEmpty();
    }
    try (EventReader resumed = stream("?after=" + before)) {
      assertThat(rooms(next(resumed, "snapshot"))).isEmpty();
    }
    done("ann", "PUT " + PROJECT + "/members/eve");
    assertThat(rooms(done("eve", "GET /v1/rooms"))).containsExactly("project");
  }

  @Test
  void an_invitation_still_limits_after_its_room_is_deleted() {
    chat.createRoom("ann", "internal");
    JsonNode invitation = inviteToProjectAndGeneral();
    done("ann", "DELETE " + PROJECT);

    assertThat(rooms(register(invitation).get("/v1/rooms").json())).containsExactly("general");
  }

  @Test
  void neither_an_invitation_nor_the_end_of_a_ban_opens_a_room_that_became_private() {
    JsonNode invitation = inviteToProjectAndGeneral();
    chat.post("eve", "project", "hi");
    done("olga", "PUT /v1/restrictions/b {'kind':'ban','account':'eve','room':'project'}");
    assertProblem(ask("olga", "PUT " + LIMIT + " {'rooms':['project']}"), 403, "banned");
    chat.makePrivate("olga", "project");
    done("olga", "DELETE /v1/restrictions/b");

    assertThat(rooms(done("eve", "GET /v1/rooms"))).isEmpty();
    assertThat(done("olga", "GET /v1/invitations").toString())
        .contains("lost a room")
        .doesNotContain("project");
    assertThat(rooms(register(invitation).get("/v1/rooms").json())).containsExactly("general");
  }

  @Test
  void a_join_makes_only_those_reload_people_who_see_a_difference() throws Exception {
    long before = node.chat.lastAppliedIndex();
    done("bob", "PUT " + PROJECT + "/members/me");

    assertThat(new Person(node, "eve", "token-eve").eventsAfter(before).toString())
        .contains("people");
    assertThat(new Person(node, "ann", "token-ann").eventsAfter(before)).isEmpty();
  }

  @Test
  void a_replay_names_no_room_that_the_account_has_lost() throws Exception {
    done("olga", "DELETE " + LIMIT);
    chat.createRoom("ann", "merger");
    long id = node.chat.lastAppliedIndex();
    done("eve", "PUT /v1/rooms/merger/read-marker {'index':%d}".formatted(id));
    done("olga", "PUT " + LIMIT);
    done("ann", "DELETE /v1/rooms/merger");
    done("ann", "POST /v1/rooms/merger2/restore {'id':%d}".formatted(id));
    chat.makePrivate("ann", "merger2");

    assertThat(new Person(node, "eve", "token-eve").eventsAfter(0).toString())
        .doesNotContain("merger");
  }

  /** A node that lags behind may not know of the limit yet. */
  @Test
  void the_rules_refuse_what_the_routes_refuse() {
    var add =
        new RoomCommand.AddToPublicRoom(
            Origin.member(chat.session("eve"), ""), "project", chat.account("bob"));

    assertThat(CommandCodec.decodeResult(node.apply(add.encoded())))
        .isEqualTo(new Rejected(Reason.LIMITED_ACCOUNT));
  }

  @Test
  void a_display_name_does_not_confirm_a_stranger() {
    done("eve", "PUT /v1/accounts/me/display-name {'displayName':'Bob'}");

    assertThat(done("eve", "GET /v1/people").findValues("mistakable")).isEmpty();
    assertThat(done("ann", "GET /v1/people").findValues("mistakable")).hasSize(1);
  }

  @Test
  void an_imported_room_follows_the_policy_and_shows_no_strangers() {
    done("olga", "PUT /v1/imports/C1 {'room':'old'}");
    done("olga", "POST /v1/imports/C1/end {}");
    done("olga", "PUT /v1/rooms/old/members/eve");

    assertProblem(ask("eve", "GET /v1/dms/bob/messages"), 404, "unknown-account");
  }

  @Test
  void a_half_filled_invitation_is_refused() {
    for (String body : List.of("{'limited':true}", "{'rooms':['project']}", "{'rooms':[]}")) {
      assertThat(ask("olga", "POST /v1/invitations " + body).status()).isEqualTo(400);
    }
  }

  @Test
  void a_former_room_owner_manages_nothing() {
    chat.createPrivateRoom("ann", "deal");
    done("ann", "PUT /v1/rooms/deal/members/eve");
    done("ann", "PUT /v1/rooms/deal/members/bob");
    String message = chat.post("bob", "project", "hi");
    done("olga", "PUT /v1/accounts/ann/limited {'rooms':['project']}");

    assertThat(done("ann", "GET /v1/rooms/deal").path("owner").asText()).isEqualTo("bob");
    assertProblem(ask("bob", "PATCH /v1/rooms/deal {'owner':'ann'}"), 403, "limited-account");
    assertThat(ask("ann", "DELETE " + PROJECT + "/messages/" + message).status()).isEqualTo(403);
    assertThat(ask("ann", "GET " + PROJECT + "/messages/" + message + "/versions").status())
        .isEqualTo(403);
    """
    GET /messages
    GET /v1/deleted-rooms
    GET /v1/restrictions
    GET /v1/reports
    GET /v1/rooms/project/preview
    GET /v1/accounts/bob/export
    PUT /v1/rooms/project/members/bob
    PUT /v1/rooms/general/members/ann
    POST /chat {'type':'room_add','user':'ann','room':'general'}
    """
        .lines()
        .forEach(request -> assertProblem(ask("ann", request), 403, "limited-account"));
  }

  @Test
  void a_refusal_does_not_tell_a_limited_account_whether_a_name_has_an_account() {
    for (String name : List.of("bob", "nobody")) {
      assertProblem(ask("eve", "DELETE /v1/accounts/" + name + "/status"), 403, "limited-account");
      assertProblem(ask("eve", "PUT " + PROJECT + "/members/" + name), 403, "limited-account");
    }
  }

  @Test
  void a_limited_account_manages_itself() {
    """
    PUT /v1/accounts/me/display-name {'displayName':'Eve'}
    PUT /v1/accounts/Eve/status {'text':'away'}
    DELETE /v1/accounts/me/pause
    POST /chat {'type':'chat','user':'eve','room':'project','text':'hi','id':'m1'}
    PUT /v1/dms/eve/messages/m2 {'text':'note'}
    DELETE /v1/sessions/1
    DELETE /v1/rooms/project/members/me
    DELETE /v1/session
    """
        .lines()
        .forEach(request -> done("eve", request));
  }

  @Test
  void a_restored_account_is_still_limited() {
    done("olga", "DELETE /v1/accounts/eve");
    JsonNode code = done("olga", "POST /v1/accounts/eve/reset").path("code");
    done(
        "guest",
        "PUT /v1/accounts/eve/password {'resetCode':%s,'new':'%s'}"
            .formatted(code, Person.PASSWORD));

    assertThat(rooms(Person.signedIn(node, "eve").get("/v1/rooms").json())).isEmpty();
  }

  @Test
  void public_rooms_stay_public_for_everybody_else() {
    String message = chat.post("ann", "general", "oops");
    assertThat(done("guest", "GET /v1/users/active").findValuesAsText("user")).contains("ann");
    assertThat(done("eve", "GET /v1/users/active").path("spoke")).isEmpty();
    long withdrawals = node.feed.withdrawals();
    done("ann", "PATCH /v1/rooms/general/messages/" + message + " {'text':'hi'}");

    assertThat(node.feed.withdrawals()).isGreaterThan(withdrawals);
  }

  @Test
  void the_owner_is_warned_while_the_policy_defeats_the_limit() {
    assertThat(done("olga", "PUT " + LIMIT).path("warning").asText())
        .contains("without signing in");
    done("olga", "PATCH /v1/policy {'guests':'deny'}");
    assertThat(done("olga", "PUT " + LIMIT).path("warning").asText()).contains("another account");
    assertThat(node.health().matters()).anyMatch(matter -> "limited".equals(matter.name()));
    done("olga", "PATCH /v1/policy {'registration':'invite'}");
    assertThat(done("olga", "PUT " + LIMIT).has("warning")).isFalse();
    assertThat(node.health().matters()).noneMatch(matter -> "limited".equals(matter.name()));
    assertThat(done("olga", "GET " + LIMIT).at("/rooms/0").asText()).isEqualTo("project");
    assertThat(done("olga", "PUT " + LIMIT + " {'rooms':['general']}").path("warning").asText())
        .contains("default room");
  }

  @Test
  void nobody_is_limited_or_invited_with_a_limit_during_an_upgrade() {
    var commit = node.raft;
    node.raft =
        proposal ->
            LogCommand.formatOf(proposal.command()) < LogCommand.RULES_OF_0_7_0
                ? commit.apply(proposal)
                : Optional.of(new RaftActor.UpgradeUnderWay("node1 is older"));

    for (String request :
        List.of(
            "PUT /v1/accounts/bob/limited",
            "POST /v1/invitations {'limited':true,'rooms':['project']}")) {
      Reply reply = ask("olga", request);
      assertThat(reply.status()).as(request).isEqualTo(503);
      assertThat(reply.body()).contains("upgrade-under-way");
    }
    done("olga", "POST /v1/invitations {}");
  }

  /** A leader proposes a command only if every node can read its format. */
  @Test
  void the_commands_have_no_form_that_an_older_node_would_accept() {
    Origin by = PopulatedChat.ADMINISTRATOR;
    for (LogCommand command :
        List.of(
            new SetLimited(by, 1, true, Optional.empty()),
            new InviteLimited(by, "code", 1, 1, List.of(0L)))) {
      assertThat(LogCommand.formatOf(command.once(Optional.of("key")).encoded()))
          .isEqualTo(LogCommand.RULES_OF_0_7_0);
    }
  }

  @Test
  void a_member_can_undo_an_addition_and_everybody_sees_who_made_it() {
    assertThat(done("ann", "GET /v1/people").findValuesAsText("by")).containsExactly("olga");
    done("bob", "DELETE " + PROJECT + "/members/eve");
    assertThat(rooms(done("eve", "GET /v1/rooms"))).isEmpty();
    done("bob", "PUT " + PROJECT + "/members/eve");
    assertThat(done("ann", "GET /v1/people").findValuesAsText("by")).containsExactly("bob");
    assertThat(done("eve", "GET /v1/people").toString()).doesNotContain("bob");

    done("olga", "PUT /v1/restrictions/m {'kind':'mute','account':'bob'}");
    assertProblem(ask("bob", "DELETE " + PROJECT + "/members/eve"), 403, "not-allowed");
  }

  @Test
  void the_policy_leaves_adding_and_removing_to_moderators_and_the_rooms_owner() {
    done("olga", "PATCH /v1/policy {'limited.add':'moderators'}");
    chat.createRoom("ann", "acme");
    chat.createPrivateRoom("ann", "deal");
    for (String members : List.of("/v1/rooms/acme/members/", "/v1/rooms/deal/members/")) {
      done("ann", "PUT " + members + "bob");
      done("bob", "PUT " + members + "olga");
      assertProblem(ask("bob", "PUT " + members + "eve"), 403, "not-allowed");
      done("ann", "PUT " + members + "eve");
      assertProblem(ask("bob", "DELETE " + members + "eve"), 403, "not-allowed");
      done("olga", "DELETE " + members + "eve");
    }
  }

  @Test
  void an_owner_sees_shared_private_rooms_and_a_count_of_the_others() {
    chat.createPrivateRoom("olga", "deal");
    chat.createPrivateRoom("ann", "board");
    done("olga", "PUT /v1/rooms/deal/members/eve");
    done("ann", "PUT /v1/rooms/board/members/eve");
    JsonNode limit = done("olga", "GET " + LIMIT);
    assertThat(limit.path("privateRooms")).map(JsonNode::asText).containsExactly("deal");
    assertThat(limit.path("hiddenRooms").asInt()).isOne();
    assertThat(done("olga", "GET /v1/people").findValuesAsText("by")).containsOnly("olga");
  }

  private String acceptanceOf(String invitation) {
    String code = done("olga", "POST /v1/invitations " + invitation).path("code").asText();
    return "POST /v1/invitations/" + code + "/acceptance";
  }

  @Test
  void an_existing_customer_accepts_an_invitation_once() throws Exception {
    chat.createPrivateRoom("olga", "deal");
    chat.createRoom("olga", "next");
    String accept = acceptanceOf("{'limited':true,'rooms':['deal','next']}");
    assertThat(ask("bob", accept).body()).contains("not-allowed", "already have a full account");
    try (EventReader open = stream("")) {
      next(open, "snapshot");
      done("eve", accept);
      assertThat(rooms(next(open, "snapshot"))).containsExactly("project", "deal", "next");
    }
    done("olga", "DELETE /v1/rooms/deal/members/eve");
    assertProblem(ask("eve", accept), 403, "invitation-invalid");
  }

  @Test
  void only_a_later_invitation_undoes_a_removal() {
    String invitation = "{'limited':true,'rooms':['project'],'uses':5}";
    for (String removal :
        List.of("DELETE " + PROJECT + "/members/eve", "PUT " + LIMIT + " {'rooms':[]}")) {
      String earlier = acceptanceOf(invitation);
      done("olga", removal);
      assertProblem(ask("eve", earlier), 403, "invitation-invalid");
      done("eve", acceptanceOf(invitation));
      assertThat(rooms(done("eve", "GET /v1/rooms"))).containsExactly("project");
    }
  }

  @Test
  void both_sides_learn_why_an_invitation_fails() {
    chat.createRoom("olga", "next");
    String accept = acceptanceOf("{'limited':true,'rooms':['next']}");
    done("olga", "PATCH /v1/rooms/next {'archived':true}");
    assertThat(ask("eve", accept).body()).contains("room-archived");
    assertThat(done("olga", "GET /v1/invitations").toString()).contains("archived");
    done("olga", "PATCH /v1/policy {'registration':'closed'}");
    assertProblem(ask("eve", accept), 403, "registration-closed");
    assertThat(done("olga", "GET /v1/invitations").toString()).contains("registration is closed");
  }

  @Test
  void ending_a_ban_is_not_an_addition() {
    chat.createPrivateRoom("ann", "deal");
    done("ann", "PUT /v1/rooms/deal/members/olga");
    done("ann", "PUT /v1/rooms/deal/members/eve");
    done("ann", "DELETE " + PROJECT + "/members/eve");
    done("olga", "PUT /v1/restrictions/b {'kind':'ban','account':'eve','room':'deal'}");
    done("olga", "DELETE /v1/restrictions/b");
    assertThat(rooms(done("eve", "GET /v1/rooms"))).containsExactly("deal");
    assertThat(done("ann", "GET /v1/people").findValuesAsText("by")).isEmpty();
  }

  @Test
  void lifting_a_limit_forgets_who_added_the_account() {
    chat.post("eve", "project", "hi");
    done("olga", "DELETE " + LIMIT);
    chat.makePrivate("ann", "project");
    done("olga", "PUT " + LIMIT + " {}");
    assertThat(done("ann", "GET /v1/people").findValuesAsText("by")).isEmpty();
  }

  @Test
  void an_invitation_lifts_neither_a_limit_nor_a_ban() {
    assertProblem(ask("eve", acceptanceOf("{}")), 403, "invitation-invalid");
    String accept = acceptanceOf("{'limited':true,'rooms':['project']}");
    done("eve", accept);
    done("olga", "PUT /v1/restrictions/b {'kind':'ban','account':'eve','room':'project'}");
    assertProblem(ask("eve", accept), 403, "banned");
  }

  @Test
  void an_inviter_who_lost_the_room_is_warned_without_learning_its_new_name() {
    JsonNode invitation = inviteToProjectAndGeneral();
    chat.makePrivate("ann", "project");
    done("ann", "PATCH " + PROJECT + " {'name':'merger'}");
    assertThat(done("olga", "GET /v1/invitations").toString())
        .contains("lost a room")
        .doesNotContain("merger");
    assertThat(rooms(register(invitation).get("/v1/rooms").json())).containsExactly("general");
  }

  @Test
  void customers_can_have_passwords_while_staff_cannot() {
    chat.apply(new ChangePolicy(PopulatedChat.ADMINISTRATOR, Map.of("passwords", "owners")));
    JsonNode invitation = done("olga", "POST /v1/invitations {'limited':true,'rooms':['project']}");
    assertThat(invitation.path("warning").asText()).contains("limited.passwords=allow");
    done("olga", "PATCH /v1/policy {'limited.passwords':'allow'}");
    assertThat(rooms(register(invitation).get("/v1/rooms").json())).containsExactly("project");
    done("olga", "POST /v1/accounts/carl/reset");
    assertProblem(withPassword("/v1/accounts", "dora"), 403, "passwords-off");
    done("olga", "DELETE /v1/accounts/carl/limited");
    assertProblem(withPassword("/v1/session", "carl"), 403, "passwords-off");
  }

  private Reply withPassword(String path, String name) {
    return ask("guest", "POST " + path + " " + Person.credentials(name, Person.PASSWORD));
  }

  @Test
  void registering_without_an_invitation_confirms_no_name() {
    for (String policy : List.of("invite", "closed")) {
      done("olga", "PATCH /v1/policy {'registration':'%s'}".formatted(policy));
      assertThat(withPassword("/v1/accounts", "eve").code())
          .isEqualTo(withPassword("/v1/accounts", "dora").code());
    }
  }

  @Test
  void a_former_member_keeps_only_the_label() {
    done("olga", "PUT /v1/accounts/bob/limited {'rooms':['project']}");
    done("bob", "PUT /v1/accounts/me/display-name {'displayName':'Bob Ray'}");
    done("bob", "PUT /v1/accounts/me/status {'text':'at Globex'}");
    chat.post("bob", "project", "bye");
    done("bob", "DELETE " + PROJECT + "/members/me");
    JsonNode people = done("eve", "GET /v1/people");
    assertThat(people.toString()).doesNotContain("Bob Ray", "Globex");
    assertThat(people.findValues("limited")).hasSize(2);
    assertProblem(ask("eve", "GET /v1/dms/bob/messages"), 404, "unknown-account");
  }

  @Test
  void older_nodes_never_get_the_new_settings() {
    Map<String, String> values = Map.of("limited.add", "moderators", "two-factor", "owners");
    assertThat(LogCommand.formatOf(new ChangePolicy(PopulatedChat.ADMINISTRATOR, values).encoded()))
        .isEqualTo(12);
  }

  @Test
  void the_own_export_has_nothing_that_the_account_cannot_see() {
    chat.join("carl");
    chat.createRoom("ann", "merger");
    done("ann", "PUT /v1/rooms/merger/members/eve");
    String lost = chat.post("eve", "merger", "out of reach");
    done("eve", "PUT /v1/rooms/merger/messages/" + lost + "/saved");
    done("eve", "PUT /v1/rooms/merger/messages/" + lost + "/reactions/%F0%9F%91%8D");
    done("eve", "PUT /v1/rooms/merger/read-marker {'index':" + node.chat.lastAppliedIndex() + "}");
    done("olga", "PUT /v1/restrictions/b1 {'kind':'ban','account':'eve','room':'merger'}");
    done("olga", "PUT /v1/restrictions/b2 {'kind':'mute','account':'eve','room':'general'}");
    done("olga", "PUT " + LIMIT + " {'rooms':['project']}");
    done("carl", "PUT /v1/dms/eve/star");
    chat.post("eve", "project", "in reach");
    done("bob", "PUT /v1/dms/eve/messages/d1 {'text':'hello'}");
    done("eve", "PUT /v1/dms/bob/messages/d2 {'text':'in private'}");
    done("olga", "PUT /v1/restrictions/b3 {'kind':'mute','account':'eve','room':'project'}");

    JsonNode own = done("eve", "GET /v1/accounts/eve/export");

    assertThat(own.path("messages").findValuesAsText("text"))
        .containsExactly("in reach", "in private");
    assertThat(own.path("restrictions").findValuesAsText("room")).containsExactly("project");
    assertThat(List.of("audit", "reactions", "savedMessages"))
        .allMatch(list -> own.path(list).isEmpty());
    assertThat(own.toString()).doesNotContain("merger", "general", "olga", "carl");
    assertThat(done("administrator", "GET /v1/accounts/eve/export").toString())
        .contains("out of reach", "merger", "olga");
  }
}
